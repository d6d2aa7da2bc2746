import{$ as M,$a as Be,$b as Ya,A as Ta,Aa as ja,Ab as E,B as Yt,Ba as Fa,Bb as Ha,C as _a,Ca as Ea,Cb as Ct,D as De,Da,Db as Va,E as lt,Ea as Tt,Eb as Ua,F as Fr,Fa as Ia,Fb as Ga,G as Le,Ga as Ma,Gb as Qa,H as Ze,Ha as mo,Hb as Jt,I as Ca,Ia as Ie,J as Z,Ja as uo,Jb as an,L as j,La as Mr,Lb as bo,M as P,Ma as R,N as J,Na as po,O as Sa,Oa as fo,Ob as we,P as k,Pb as ln,Q as ie,Qb as I,R as _e,Rb as yo,S as q,Sa as Ja,Sb as Za,T as ne,Ta as Ft,U as ct,Ua as me,Ub as Ka,V as Ke,Va as gt,Vb as wo,Wa as Je,X as io,Xa as Ne,Y as F,Ya as On,Yb as qe,Za as Ba,Zb as Xa,_ as $t,_a as mt,_b as ge,a as Qe,aa as Ra,ab as Et,ac as ot,b as Ee,ba as lo,bb as Dt,bc as ei,c as ke,ca as en,cb as qa,cc as vo,d as no,db as It,dc as ti,e as Xt,ea as x,eb as G,ec as Br,f as he,fb as bt,fc as cn,g as oo,ga as Er,gb as O,gc as ko,hb as ye,hc as ni,i as ba,ia as Pa,ib as S,ic as oi,j as ya,ja as B,jb as on,jc as ri,k as wa,ka as Re,kb as Pe,kc as xo,l as va,la as le,lb as rn,lc as si,ma as Dr,mb as Xe,mc as ai,na as Ir,nb as ho,nc as ii,oa as jt,ob as Jr,oc as li,pa as nt,pb as X,pc as Bt,q as jr,qa as tn,qb as _t,qc as ci,r as ka,ra as nn,rb as sn,rc as mi,s as ro,sa as Aa,sb as Ye,sc as di,ta as La,tb as Mt,tc as ui,u as t,ua as Na,ub as za,v as ae,va as Oa,vb as dt,vc as St,w as so,wa as Ln,wb as Ae,xa as $a,xb as $n,y as ao,ya as co,yb as go,z as xa,za as Nn,zb as Wa}from"./chunk-VNDUHWLG.js";import{$ as ve,A as r,B as L,C as T,D as be,E as V,F as C,G as U,H as Fe,I as fe,J as Se,K as Gt,L as Pn,M as Yn,N as Qt,O as eo,P as Zt,Q as ga,T as Kt,U as h,V as ht,W as xe,X as N,Y as W,Z as Te,aa as Q,b as f,d as ua,ea as to,fa as An,g as _,ga as D,h as te,i as ue,j as H,k as pa,l as pe,m as Ut,o as Kn,p as fa,r as Xn,s as Ot,u as ha,v as z,w as se,z as A}from"./chunk-SERNNRSN.js";import{a as Lm,b as Nm}from"./chunk-SQE76S5B.js";var Pl=Lm((TT,Rl)=>{"use strict";var Pt=[[{color:"0, 0, 0",class:"ansi-black"},{color:"187, 0, 0",class:"ansi-red"},{color:"0, 187, 0",class:"ansi-green"},{color:"187, 187, 0",class:"ansi-yellow"},{color:"0, 0, 187",class:"ansi-blue"},{color:"187, 0, 187",class:"ansi-magenta"},{color:"0, 187, 187",class:"ansi-cyan"},{color:"255,255,255",class:"ansi-white"}],[{color:"85, 85, 85",class:"ansi-bright-black"},{color:"255, 85, 85",class:"ansi-bright-red"},{color:"0, 255, 0",class:"ansi-bright-green"},{color:"255, 255, 85",class:"ansi-bright-yellow"},{color:"85, 85, 255",class:"ansi-bright-blue"},{color:"255, 85, 255",class:"ansi-bright-magenta"},{color:"85, 255, 255",class:"ansi-bright-cyan"},{color:"255, 255, 255",class:"ansi-bright-white"}]],Bu=/(https?:\/\/(?:[A-Za-z0-9#;/?:@=+$',_.!~*()[\]-]|&amp;|%[A-Fa-f0-9]{2})+)/gm,gs=class e{static escapeForHtml(n){return new e().escapeForHtml(n)}static linkify(n){return new e().linkify(n)}static ansiToHtml(n,o){return new e().ansiToHtml(n,o)}static ansiToJson(n,o){return new e().ansiToJson(n,o)}static ansiToText(n,o){return new e().ansiToText(n,o)}constructor(){this.fg=this.bg=this.fg_truecolor=this.bg_truecolor=this.link=null,this.bright=0,this.decorations=[]}setupPalette(){this.PALETTE_COLORS=[];for(let c=0;c<2;++c)for(let m=0;m<8;++m)this.PALETTE_COLORS.push(Pt[c][m].color);let n=[0,95,135,175,215,255],o=(c,m,d)=>n[c]+", "+n[m]+", "+n[d],s,a,i;for(let c=0;c<6;++c)for(let m=0;m<6;++m)for(let d=0;d<6;++d)this.PALETTE_COLORS.push(o(c,m,d));let l=8;for(let c=0;c<24;++c,l+=10)this.PALETTE_COLORS.push(l+", "+l+", "+l)}escapeForHtml(n){return n.replace(/[&<>\"]/gm,o=>o=="&"?"&amp;":o=='"'?"&quot;":o=="<"?"&lt;":o==">"?"&gt;":"")}linkify(n){return n.replace(Bu,o=>`<a href="${o}">${o}</a>`)}ansiToHtml(n,o){return this.process(n,o,!0)}ansiToJson(n,o){return o=o||{},o.json=!0,o.clearLine=!1,this.process(n,o,!0)}ansiToText(n,o){return this.process(n,{hyperlinks:!!(o&&o.hyperlinks)},!1)}process(n,o,s){let a=this;o==null&&(o={});let i=n.split(o.hyperlinks?/\033\[|(?=\033\]8;)/:/\033\[/),l=i.shift();o.hyperlinks&&/^\033\]8;/.test(l)&&(i.unshift(l),l=""),o.clearLine=/\r/.test(n);let c=i.map(m=>this.processChunk(m,o,s));if(o&&o.json){let m=a.processChunkJson("",o);return m.content=l,m.clearLine=o.clearLine,c.unshift(m),o.remove_empty&&(c=c.filter(d=>!d.isEmpty())),c}else c.unshift(l);return c.join("")}processChunkJson(n,o,s){o=typeof o>"u"?{}:o;let a=o.use_classes=typeof o.use_classes<"u"&&o.use_classes,i=o.key=a?"class":"color",l={content:n,fg:null,bg:null,fg_truecolor:null,bg_truecolor:null,isInverted:!1,clearLine:o.clearLine,decoration:null,decorations:[],was_processed:!1,isEmpty:()=>!l.content};o.hyperlinks&&(l.link=null);let c=n.match(/^([!\x3c-\x3f]*)([\d;]*)([\x20-\x2c]*[\x40-\x7e])([\s\S]*)/m),m=o.hyperlinks&&n.match(/^\x1B\]8;[^;\x07\x1B]*;([^\x07\x1B]*)(?:\x07|\x1B\\)([\s\S]*)/);if(m&&(c=[n,"","","m",m[2]]),!c)return l;let d=l.content=c[4],u=m?[]:c[2].split(";");if(c[1]!==""||c[3]!=="m"||!s)return l;let p=this;for(m&&(p.link=m[1]||null);u.length>0;){let y=u.shift(),g=parseInt(y);if(isNaN(g)||g===0)p.fg=p.bg=null,p.decorations=[];else if(g===1)p.addDecoration("bold");else if(g===2)p.addDecoration("dim");else if(g===3)p.addDecoration("italic");else if(g===4)p.addDecoration("underline");else if(g===5)p.addDecoration("blink");else if(g===7)p.addDecoration("reverse");else if(g===8)p.addDecoration("hidden");else if(g===9)p.addDecoration("strikethrough");else if(g===21)p.removeDecoration("bold");else if(g===22)p.removeDecoration("bold"),p.removeDecoration("dim");else if(g===23)p.removeDecoration("italic");else if(g===24)p.removeDecoration("underline");else if(g===25)p.removeDecoration("blink");else if(g===27)p.removeDecoration("reverse");else if(g===28)p.removeDecoration("hidden");else if(g===29)p.removeDecoration("strikethrough");else if(g===39)p.fg=null;else if(g===49)p.bg=null;else if(g>=30&&g<38)p.fg=Pt[0][g%10][i];else if(g>=90&&g<98)p.fg=Pt[1][g%10][i];else if(g>=40&&g<48)p.bg=Pt[0][g%10][i];else if(g>=100&&g<108)p.bg=Pt[1][g%10][i];else if(g===38||g===48){let b=g===38;if(u.length>=1){let v=u.shift();if(v==="5"&&u.length>=1){let w=parseInt(u.shift());if(w>=0&&w<=255)if(!a)this.PALETTE_COLORS||p.setupPalette(),b?p.fg=this.PALETTE_COLORS[w]:p.bg=this.PALETTE_COLORS[w];else{let $=w>=16?"ansi-palette-"+w:Pt[w>7?1:0][w%8].class;b?p.fg=$:p.bg=$}}else if(v==="2"&&u.length>=3){let w=parseInt(u.shift()),$=parseInt(u.shift()),Y=parseInt(u.shift());if(w>=0&&w<=255&&$>=0&&$<=255&&Y>=0&&Y<=255){let re=w+", "+$+", "+Y;a?b?(p.fg="ansi-truecolor",p.fg_truecolor=re):(p.bg="ansi-truecolor",p.bg_truecolor=re):b?p.fg=re:p.bg=re}}}}}if(p.fg!=="ansi-truecolor"&&(p.fg_truecolor=null),p.bg!=="ansi-truecolor"&&(p.bg_truecolor=null),p.fg===null&&p.bg===null&&p.decorations.length===0&&p.link===null)return l;{let y=[],g=[],b={};return l.fg=p.fg,l.bg=p.bg,l.fg_truecolor=p.fg_truecolor,l.bg_truecolor=p.bg_truecolor,l.decorations=p.decorations,l.decoration=p.decorations.slice(-1).pop()||null,o.hyperlinks&&(l.link=p.link),l.was_processed=!0,l}}processChunk(n,o,s){o=o||{};let a=this.processChunkJson(n,o,s),i=o.use_classes;if(a.decorations=a.decorations.filter(y=>{if(y==="reverse"){a.fg||(a.fg=Pt[0][7][i?"class":"color"]),a.bg||(a.bg=Pt[0][0][i?"class":"color"]);let g=a.fg;a.fg=a.bg,a.bg=g;let b=a.fg_truecolor;return a.fg_truecolor=a.bg_truecolor,a.bg_truecolor=b,a.isInverted=!0,!1}return!0}),o.json)return a;if(a.isEmpty())return"";if(!a.was_processed)return a.content;let l=[],c=[],m=[],d={},u=y=>{let g=[],b;for(b in y)y.hasOwnProperty(b)&&g.push("data-"+b+'="'+this.escapeForHtml(y[b])+'"');return g.length>0?" "+g.join(" "):""};a.isInverted&&(d["ansi-is-inverted"]="true"),a.fg&&(i?(l.push(a.fg+"-fg"),a.fg_truecolor!==null&&(d["ansi-truecolor-fg"]=a.fg_truecolor,a.fg_truecolor=null)):l.push("color:rgb("+a.fg+")")),a.bg&&(i?(l.push(a.bg+"-bg"),a.bg_truecolor!==null&&(d["ansi-truecolor-bg"]=a.bg_truecolor,a.bg_truecolor=null)):l.push("background-color:rgb("+a.bg+")")),a.decorations.forEach(y=>{if(i){c.push("ansi-"+y);return}y==="bold"?c.push("font-weight:bold"):y==="dim"?c.push("opacity:0.5"):y==="italic"?c.push("font-style:italic"):y==="hidden"?c.push("visibility:hidden"):y==="strikethrough"?m.push("line-through"):m.push(y)}),m.length&&c.push("text-decoration:"+m.join(" "));let p=a.content;return(!a.link||l.length||c.length||Object.keys(d).length)&&(i?p='<span class="'+l.concat(c).join(" ")+'"'+u(d)+">"+p+"</span>":p='<span style="'+l.concat(c).join(";")+'"'+u(d)+">"+p+"</span>"),a.link&&/^(https?|ftp|mailto|file):/i.test(a.link)&&(p='<a href="'+a.link.replace(/"/g,"&quot;")+'">'+p+"</a>"),p}addDecoration(n){this.decorations.indexOf(n)<0&&this.decorations.push(n)}removeDecoration(n){let o=this.decorations.indexOf(n);for(;o>=0;)this.decorations.splice(o,1),o=this.decorations.indexOf(n)}};Rl.exports=gs});var qr=200,Om=2e3;function de(e,n,o,s="page"){let a=C(e,{...n,page_token:h(s)}),[i,l]=_({list:a,row:0}),c=Math.max(i.list===a?i.row:0,xe("row")),m=Math.min((Math.floor((c+qr/2)/qr)+1)*qr,Om),d=C(e,{...n,page_token:h(s),per_page:m}),u=x(d,o),p=H(a);p.current=a;let y=Ut((g,b)=>{let v=p.current;l(w=>w.list===v&&b<=w.row?w:{list:v,row:b})},[]);return{...u,address:d,rows:u.data?.items??(u.error&&[]),outdated:Er(u.of)!==Er(d),onRange:y,pageParam:s}}function $m({list:{data:e}}){if(!e)return null;let n=e.next_page_token;return t("div",{class:"pager",children:[t("span",{children:n?r(`{n} rows loaded, more available
已加载 {n} 行，还有更多`,{n:e.items.length}):r(`{n} row|{n} rows
共 {n} 行`,{n:e.items.length})}),h("page")&&t("a",{href:N({page:null,row:null}),children:r(`Newest
最新`)}),n&&t("a",{href:N({page:n,row:null}),children:r(`Older
更早`)})]})}function pi({data:e,error:n},o){return!n&&(e?.incomplete?r(`None of the stored records match.
已保存的记录中没有匹配项。`):o)}function Oe({list:e,empty:n,...o}){let s=e.data?.next_page_token;return t(f,{children:[t(ie,{of:e}),t(ge,{of:e.data}),t(I,{...o,tall:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:pi(e,n)}),(s??h(e.pageParam))&&t("div",{class:"card-foot",children:[h(e.pageParam)&&t("a",{href:N({[e.pageParam]:null}),children:r(`First page
第一页`)}),s&&t("a",{href:N({[e.pageParam]:s}),children:r(`Next page
下一页`)})]})]})}function mn({list:e,empty:n,...o}){return t(f,{children:[t(ie,{of:e}),t(ge,{of:e.data}),t(I,{...o,main:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:pi(e,n)}),t($m,{list:e})]})}var ut=({children:e})=>t(me,{children:[t(Ba,{}),e]}),et=()=>({namespace:On()||"*"}),dn=()=>t(B,{name:"namespace",label:r(`Namespace
命名空间`),defaultValue:On()||no(),required:!0}),un=({id:e})=>t("strong",{class:"name",title:e,children:t(Pe,{id:e})}),pt=e=>({title:r(`Actions
操作`),head:t(yo,{children:r(`Actions
操作`)}),width:180,cell:n=>t("span",{class:"row-actions",children:e(n).map(o=>t(F,{action:o},o.verb))})});var To=e=>e.replace(/^\uFEFF/,"").replace(/\r?\n?$/,"");z(["off","已关闭"]);var hi=(e,n,o=!1)=>C(`/v1/secrets/${encodeURIComponent(n)}`,{namespace:e,force:o}),fi=e=>({verb:e?r(`Replace
替换`):r(`Set a secret
设置机密`),icon:e?void 0:"plus",body:t(f,{children:[!e&&t(f,{children:[t(B,{name:"name",label:r(`Name
名称`),required:!0,autofocus:!0,hint:r(`A secret with the same name is replaced.
同名机密将被替换。`)}),t(dn,{})]}),t("label",{class:"field",children:[r(`Value
值`),t("textarea",{class:"masked",name:"value",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1}),t("small",{children:r(`The value may have several lines. One line break at its end is removed.
值可以有多行，末尾的一个换行符会被去掉。`)})]})]}),targets:[{name:e?V(T(e)):"",requires:{to:"change secrets",namespace:e?.namespace},perform:n=>D("PUT",hi(e?.namespace??M(n,"namespace").trim(),e?.name??M(n,"name").trim()),{value:To(M(n,"value"))})}]}),jm=e=>({verb:r(`Delete
删除`),dangerous:!0,body:t(Re,{name:"force",label:r(`Delete it even if jobs or receivers use it. They will then fail.
即使有作业或接收方在使用也删除，它们随后将会失败。`)}),targets:[{name:V(T(e)),requires:{to:"change secrets",namespace:e.namespace},perform:n=>D("DELETE",hi(e.namespace,e.name,n.has("force")))}]});function Fm(){let e=de("/v1/secrets",{...et(),name:h("name")},{on:["audit"]}),n=location.protocol==="https:",o=x(n?null:"/v1/secure").data,s=n||o?.dev,a=ke({to:"change secrets"});return t(j,{title:r(`Secrets
机密`),actions:s&&t(F,{action:fi()}),children:[t("p",{class:"description",children:[r(`Jobs and receivers refer to secrets by name. Values are never shown.
作业和接收方通过名称引用机密。机密的值不会显示。`)," ",a]}),o&&!s&&!a&&t(k,{tone:"info",children:[r(`Setting a secret requires a key file on the nodes and an HTTPS connection. You can also run:
设置机密需要节点上有密钥文件，并使用 HTTPS 连接。也可以执行：`)," ",t("code",{children:"rota secret put NAME"})]}),t(ut,{children:t(Ne,{name:"name",label:r(`Name
名称`)})}),t(Oe,{label:r(`Secrets
机密`),list:e,columns:[{title:r(`Name
名称`),cell:i=>t(un,{id:T(i)})},{title:r(`Last set
上次设置`),width:we,cell:i=>t(S,{at:i.set_at})},{title:r(`By
操作者`),cell:i=>t(E,{text:Ae(i.set_by)})},pt(i=>[...s?[fi(i)]:[],jm(i)])],keyOf:T,empty:h("name")?r(`This secret does not exist. It may have been deleted.
此机密不存在，可能已被删除。`):r(`There are no secrets.
没有机密。`)})]})}z(["isolated","隔离"]);var gi="abcdefghijklmnopqrstuvwxyz234567",Em=52;async function Dm(e){let n=Array.from(crypto.getRandomValues(new Uint8Array(Em)),i=>gi[i%gi.length]).join(""),o=new Uint8Array(await crypto.subtle.digest("SHA-256",new TextEncoder().encode(n))),s={name:jt(e,"name"),role:M(e,"role"),isolated:e.has("isolated"),namespaces:nt(e,"namespaces"),as:nt(e,"as"),jobs:nt(e,"jobs").map(be),groups:nt(e,"groups"),expires_in:tn(e,"expires","90d"),digest:btoa(String.fromCharCode(...o))},a=await D("POST","/v1/tokens",s);return{...a,token:`rota_${a.pin}_${a.id}_${n}`}}function Im(){let[e,n]=_("viewer"),[o,s]=_(!1);return t(f,{children:[t(B,{name:"name",label:r(`Name
名称`),required:!0,autofocus:!0}),t(le,{name:"role",label:r(`Role
角色`),options:["viewer","runner","operator","admin"].map(a=>[a,L(a)]),onChange:a=>n(a.currentTarget.value)}),e==="runner"&&t(B,{name:"jobs",label:r(`Jobs
作业`),placeholder:"web/restart",required:!0,hint:r(`Separated by commas.
用逗号分隔。`)}),e!=="admin"&&e!=="runner"&&t(Re,{name:"isolated",label:r(`Isolated: it can read only its own namespaces
隔离：只能读取自己的命名空间`),checked:o,onChange:()=>s(!o)}),(e==="operator"||e==="viewer"&&o)&&t(B,{name:"namespaces",label:r(`Namespaces
命名空间`),required:!0,hint:`${r(`Separated by commas.
用逗号分隔。`)} ${r(`* means all namespaces.
* 表示所有命名空间。`)}`}),e==="operator"&&t(B,{name:"as",label:r(`Jobs run as
作业运行用户`),hint:r(`Users, separated by commas. Without a user, the token cannot apply or delete jobs.
用户名，用逗号分隔。未指定用户时，此令牌不能应用或删除作业。`)}),t(B,{name:"groups",label:r(`Groups
分组`),hint:r(`Separated by commas. An approval can name a group as its approver.
用逗号分隔。审批可以指定用户组作为审批人。`)}),t(B,{name:"expires",label:r(`Expires after
有效期`),placeholder:"90d",hint:`${r(`For example, 90d for 90 days or 12h for 12 hours.
例如，90d 表示 90 天，12h 表示 12 小时。`)} ${r(`Leave empty for a token that never expires.
留空则令牌永不过期。`)}`})]})}var bi=e=>({verb:r(`Create a token
创建令牌`),icon:"plus",body:t(Im,{}),targets:[{name:"",requires:{to:"administer"},perform:n=>Dm(n).then(e)}]});z(["expired","已过期"],["worker","工作节点"]);var Mm=({name:e,role:n})=>({verb:r(`Revoke
吊销`),dangerous:!0,body:t(f,{children:[t("p",{children:n==="worker"?r(`No more workers can join with this token. Workers that have joined keep running.
工作节点将无法再用此令牌加入。已加入的工作节点继续运行。`):r(`The token and its sessions stop working immediately. This cannot be undone.
此令牌及其会话将立即失效。此操作无法撤销。`)}),Qe.value?.kind==="token"&&Qe.value.name===e&&t(k,{tone:"warn",children:r(`You are signed in with this token.
你正在使用此令牌登录。`)})]}),targets:[{name:e,requires:{to:"administer"},perform:()=>D("DELETE",`/v1/tokens/${encodeURIComponent(e)}`)}]}),Jm=e=>e.revoked_at?"revoked":e.expires_at&&O(e.expires_at)<=he()?"expired":"valid",Bm=({role:e,isolated:n,job:o,jobs:s,groups:a,namespaces:i,as:l})=>[L(e),n&&r(`isolated
隔离`),o&&V(T(o)),s?.map(c=>V(T(c))).join(", "),a?.map(c=>`group:${c}`).join(", "),i?.join(", "),l&&r(`as {users}
运行用户 {users}`,{users:l.join(", ")})].filter(Boolean).join(" · "),qm=()=>[{title:r(`Name
名称`),share:16,cell:({name:e})=>t(un,{id:e})},{title:r(`State
状态`),width:110,cell:e=>t(R,{state:Jm(e)})},{title:r(`Rights
权限`),cell:e=>t(E,{text:Bm(e)})},{title:r(`Valid until
有效期至`),width:180,show:"minor",cell:e=>t(S,{at:e.revoked_at??e.expires_at})},{title:r(`Last used
上次使用`),width:180,show:"minor",cell:e=>t(S,{at:e.last_used_at})},{title:r(`Created by
创建者`),width:180,show:"wide",cell:e=>t(E,{text:Ae(e.created_by)})},{...pt(e=>e.revoked_at?[]:[Mm(e)]),width:100}];function zm({token:{name:e,token:n=""},onHide:o}){let s=()=>{navigator.clipboard.writeText(n).then(()=>Ke(r(`Copied.
已复制。`)),()=>Ke(r(`The browser refused to copy. Select the token and copy it yourself.
浏览器拒绝了复制，请选中令牌手动复制。`)))};return t(k,{tone:"warn",children:t("div",{class:"stack",role:"status",children:[t("strong",{children:r(`Copy the token {name} now. It cannot be shown again.
请立即复制令牌 {name}，之后将无法再次显示。`,{name:e})}),t("code",{class:"new-token",children:n}),t("span",{class:"spaced",children:[t("button",{class:"primary",onClick:s,children:r(`Copy
复制`)}),t("button",{onClick:o,children:r(`Close
关闭`)})]})]})})}function Wm(){let e=de("/v1/tokens",{name:h("name")},{on:["audit"]}),n=x("/v1/secure").data,[o,s]=_(),a=isSecureContext&&n?.pin;return t(j,{title:r(`Tokens
令牌`),actions:a&&!o&&t(F,{action:bi(s)}),children:[n&&!n.secured&&t(k,{tone:"warn",children:[r(`This cluster is open: anyone who can reach it has full access, without a token. To change that, see:
此集群未启用安全模式：能连接到它的人无需令牌即有全部权限。如需启用，请参阅：`)," ",t("code",{children:"rota secure --help"})]}),n&&!a&&t(k,{tone:"info",children:r(`Creating a token requires a key file on the nodes and an HTTPS connection.
创建令牌需要节点上有密钥文件，并使用 HTTPS 连接。`)}),o&&t(zm,{token:o,onHide:()=>s(void 0)}),h("name")&&t(me,{children:t(Ne,{name:"name",label:r(`Name
名称`)})}),t(Oe,{label:r(`Tokens
令牌`),list:e,columns:qm(),keyOf:({id:i})=>i,empty:h("name")?r(`This token no longer exists.
此令牌已不存在。`):r(`There are no tokens.
没有令牌。`)})]})}function Hm(){return Qe.value?ke({to:"administer"})?t(j,{title:r(`Tokens
令牌`),children:t(k,{tone:"info",children:r(`Only an admin can see and change tokens.
只有管理员可以查看和修改令牌。`)})}):t(Wm,{}):t(_e,{})}var Wr="(redacted)",Vm=["url","secret","routing_key","server","from","to","username","password","command","on"];function zr(e,n){let o=[e?.[n]??""].flat().join(", ");return o===Wr?"":o}function rt({old:e,name:n,required:o,masked:s,hint:a,...i}){let l=e?.[n]===Wr;return t(f,{children:[t(B,{...i,name:n,class:s&&!zr(e,n)?"masked":void 0,spellcheck:!1,defaultValue:zr(e,n),required:o&&!l,hint:l?r(`Leave empty to keep the stored value.
留空则保留已存储的值。`):a}),l&&!o&&t(Re,{name:`remove-${n}`,label:r(`Remove the stored value
移除已存储的值`)})]})}function _o({kind:e,old:n}){if(e==="command")return t(rt,{old:n,name:"command",label:r(`Program
程序`),required:!0});if(e==="pagerduty")return t(rt,{old:n,name:"routing_key",label:r(`Routing key
路由密钥`),masked:!0,required:!0});if(e==="email")return t(f,{children:[t(rt,{old:n,name:"server",label:r(`Mail server
邮件服务器`),placeholder:"mail.example.com:587",required:!0}),t(rt,{old:n,name:"from",label:r(`Sender
发件人`),required:!0}),t(rt,{old:n,name:"to",label:r(`Recipients, separated by commas
收件人（用逗号分隔）`),required:!0}),t(rt,{old:n,name:"username",label:r(`User name
用户名`)}),t(rt,{old:n,name:"password",label:r(`Password
密码`),masked:!0})]});let o=["dingtalk","feishu","webhook"].includes(e);return t(f,{children:[t(rt,{old:n,name:"url",label:r(`Webhook URL
Webhook 地址`),required:!0}),o&&t(rt,{old:n,name:"secret",label:r(`Signing secret
签名密钥`),masked:!0})]})}function yi(e,n){return n==="to"||n==="on"?nt(e,n):n==="secret"||n==="password"?To(M(e,n)):M(e,n).trim()}function Co(e,n){let o=a=>e.has(a)&&M(e,a)!==zr(n,a),s=Vm.filter(a=>o(a)&&(n?.[a]!==Wr||yi(e,a))||e.has(`remove-${a}`));return Object.fromEntries(s.map(a=>[a,yi(e,a)]))}function Um({spec:e}){let n=[["en","English"],["zh","中文"]],[o,s]=_(e.language??"en");return t(f,{children:[t(rt,{old:e,name:"on",label:r(`Events
事件`),hint:r(`Separated by commas.
用逗号分隔。`)}),t(le,{name:"language",label:r(`Language of the messages
消息语言`),options:n,value:o,onChange:a=>s(a.currentTarget.value)})]})}function Gm({path:e}){let[n,o]=_({});return te(()=>{An(e).then(s=>o({data:s}),s=>o({error:Q(s)}))},[e]),t(q,{of:n,children:s=>t(f,{children:[t("input",{type:"hidden",name:"opened",value:JSON.stringify(s)}),t("p",{children:r(`Other settings stay as they are. If a job file defines this receiver, applying that file undoes the edit.
其他设置保持不变。如果此接收方由作业文件定义，再次应用该文件会撤销本次修改。`)}),t(_o,{kind:s.spec.kind,old:s.spec}),!s.spec.every&&t(Um,{spec:s.spec})]})})}async function Qm(e,n){if(!n.has("opened"))throw new ve(r(`The receiver has not been loaded.
接收方尚未加载。`));let{spec:o,revision:s}=JSON.parse(M(n,"opened")),a=M(n,"language"),i=a&&a!==(o.language??"en")?a:o.language;await D("PUT",e,{revision:s,spec:{...o,...Co(n,o),language:i}})}var wi=(e,n,o)=>({verb:r(`Edit
编辑`),body:t(Gm,{path:n}),targets:[{name:e,requires:o,perform:s=>Qm(n,s)}]});function Zm(){let[e,n]=_("slack"),o={slack:"Slack",dingtalk:r(`DingTalk
钉钉`),feishu:r(`Feishu
飞书`),wecom:r(`WeCom
企业微信`),email:r(`Email
电子邮件`),pagerduty:"PagerDuty",webhook:"Webhook"};return t(f,{children:[t(le,{name:"kind",label:r(`Type
类型`),options:Object.entries(o),value:e,onChange:s=>n(s.currentTarget.value)}),t(_o,{kind:e},e)]})}async function Km(e,n=M(e,"namespace").trim()){let o={...Co(e),namespace:n,name:M(e,"name").trim(),kind:M(e,"kind")},s={jobs:[],receivers:[o]};if(!(await D("POST","/v1/dry-run",s)).receivers?.[0]?.created)throw new ve(r(`A receiver with this name already exists. Choose another name.
已存在同名接收方，请换一个名称。`));await D("PUT","/v1/jobs",s)}var So=e=>({verb:r(`Add a receiver
添加接收方`),icon:"plus",body:t(f,{children:[t("p",{children:r(`The receiver is notified about the problems of all jobs in its namespace.
接收方会收到其命名空间内所有作业的问题通知。`)}),t(B,{name:"name",label:r(`Name
名称`),required:!0,autofocus:!0}),e===void 0&&t(dn,{}),t(Zm,{})]}),targets:[{name:"",requires:{to:"apply",namespace:e},perform:n=>Km(n,e)}]});var Hr=({spec:{namespace:e="default",name:n}})=>T({namespace:e,name:n});function Xm(e){let{namespace:n,name:o}=e.spec,s=(l="")=>C(`/v1/receivers/${encodeURIComponent(o)}${l}`,{namespace:n}),a=V(Hr(e)),i=async()=>{let{delivered:l,error:c=""}=await D("POST",s("/test"));if(!l)throw new ve(r(`The test message was not delivered: {error}
测试消息未送达：{error}`,{error:c}))};return[wi(a,s(),e.spec.every?{to:"administer"}:{to:"apply",namespace:n}),{verb:r(`Test
测试`),body:t("p",{children:r(`Sends a test message to {to}.
向 {to} 发送一条测试消息。`,{to:e.to})}),targets:[{name:a,requires:{to:"operate",namespace:n},perform:i}]},{verb:r(`Delete
删除`),dangerous:!0,body:t("p",{children:r(`The receiver gets no more notifications. It cannot be deleted while a job names it.
此接收方将不再收到通知。仍有作业引用时无法删除。`)}),targets:[{name:a,requires:{to:"apply",namespace:n},perform:()=>D("DELETE",s())}]}]}var Ym=({failures:e,withheld:n,messages:o})=>e?"failing":n?"withheld":o>0?"ok":"unused",ed=()=>[{title:r(`Name
名称`),share:16,cell:e=>t(un,{id:Hr(e)})},{title:r(`State
状态`),width:110,cell:e=>t(R,{state:Ym(e)})},{title:r(`Destination or error
目标地址或错误`),cell:({spec:e,to:n,failures:o,last_error:s,withheld:a})=>t(E,{text:o?s:a??`${e.kind} · ${n}`})},{title:r(`Waiting
等待中`),width:80,show:"minor",cell:({pending:e})=>A(e)},{title:r(`Last delivery
上次送达`),width:180,show:"minor",cell:e=>t(S,{at:e.sent_at})},{title:r(`Jobs
作业`),width:80,show:"wide",cell:({jobs:e})=>A(e)},{...pt(Xm),width:210}],td=()=>[{title:r(`Time
时间`),width:180,show:"minor",cell:e=>t(S,{at:e.occurred_at})},{title:r(`Subject
对象`),share:16,cell:e=>e.job?t(Xe,{id:T(e)}):t(E,{text:e.subject})},{title:r(`State
状态`),width:110,cell:e=>t(R,{state:e.status})},{title:r(`Event
事件`),width:100,show:"minor",cell:e=>t(E,{text:L(e.event)})},{title:r(`Receiver
接收方`),share:14,cell:e=>t(E,{text:e.receiver??e.to})},{title:r(`Last error
最近的错误`),cell:e=>t(E,{text:e.last_error})},{title:r(`Next attempt
下次尝试`),width:180,show:"wide",cell:e=>t(S,{at:e.status==="pending"?e.next_at:null})}];function nd(){let e={on:["notification","audit"]},n=de("/v1/receivers",{...et(),name:h("name")},e),o=de("/v1/notifications",et(),e,"notifications");return t(j,{title:r(`Receivers
接收方`),actions:t(F,{primary:!0,action:So()}),children:[t("p",{class:"description",children:r(`Receivers get alerts about jobs and the cluster. A receiver block in a job file defines one.
接收方接收作业和集群的告警。可在作业文件中用 receiver 块定义。`)}),t(ut,{children:t(Ne,{name:"name",label:r(`Name
名称`)})}),t(Oe,{label:r(`Receivers
接收方`),list:n,columns:ed(),keyOf:Hr,empty:h("name")?r(`This receiver does not exist. It may have been deleted.
此接收方不存在，可能已被删除。`):r(`There are no receivers.
没有接收方。`)}),t(P,{title:r(`Undelivered notifications
未送达的通知`),children:t(Oe,{label:r(`Undelivered notifications
未送达的通知`),list:o,columns:td(),keyOf:({seq:s})=>String(s),empty:r(`There are no undelivered notifications.
没有未送达的通知。`)})})]})}z(["expired","已过期"]);function od(){let e={job:r(`Job
作业`),labels:r(`Labels
标签`),...!ke({to:"administer"})&&{node:r(`Node
节点`)}},[n,o]=_("job");return t(f,{children:[t(le,{name:"kind",label:r(`Silence by
静音范围`),options:Object.entries(e),onChange:s=>o(s.currentTarget.value)}),t(B,{name:n,label:e[n]??"",required:!0,autofocus:!0,placeholder:n==="labels"?"team=data, tier=batch":void 0},n),n!=="node"&&t(dn,{})]})}var rd=e=>({namespace:M(e,"namespace").trim(),job:M(e,"job").trim(),labels:nt(e,"labels"),node:M(e,"node").trim()}),sd=()=>({verb:r(`Create a silence
创建静音`),icon:"plus",...oi("",{to:"operate"},rd,t(od,{}))}),ad=()=>[{title:r(`Subject
对象`),cell:e=>t("strong",{children:t(E,{text:ni(e)})})},{title:r(`State
状态`),width:110,show:"minor",cell:({ended:e})=>t(R,{state:e?"expired":"silenced"})},{title:r(`Ends
结束时间`),width:180,cell:e=>t(S,{at:e.ends_at})},{title:r(`Reason
原因`),cell:({reason:e})=>t(E,{text:e})},{title:r(`By
操作者`),width:130,show:"minor",cell:({by:e})=>t(E,{text:e})},{title:r(`Held back
已拦截`),width:100,show:"minor",cell:({suppressed:e})=>A(e)},{...pt(e=>e.ended?[]:[ri(e)]),width:150}];function id(){let e=h("ended")!=="",n=de("/v1/silences",{...et(),ended:e,id:h("id")},{on:["audit","notification"],every:1e4});return t(j,{title:r(`Silences
静音`),actions:t(F,{action:sd()}),children:[t("p",{class:"description",children:r(`A silence holds back alerts for everyone. A problem that remains when it ends is reported then.
静音期间，告警对所有人暂停发送。结束时仍存在的问题届时会发出通知。`)}),t(ut,{children:[t(Re,{label:r(`Show expired silences
显示已过期的静音`),checked:e,onChange:()=>W(Ft({ended:e?null:1}))}),t(Ne,{name:"id",label:"ID"})]}),t(Oe,{label:r(`Silences
静音`),list:n,columns:ad(),keyOf:({id:o})=>o,empty:h("id")?r(`This silence has ended.
此静音已结束。`):r(`There are no silences.
没有静音。`)})]})}var Ro=e=>`form ${e}`,Vr;function vi(e){Vr=e}function ki(){let e=Vr;return Vr=void 0,e}function pn({label:e,text:n,onChange:o,diagnostics:s,reveal:a}){let i=H(null),[l,c]=_(),m=H({label:e,text:n,onChange:o});m.current={label:e,text:n,onChange:o},te(()=>{let u;return import("./codeview-2OTSSIER.js").then(({CodeView:p})=>{let{label:y,text:g,onChange:b}=m.current,v=b&&(w=>m.current.onChange?.(w));i.current&&c(u=new p(i.current,y,g,v))},()=>c("failed")),()=>u?.destroy()},[]);let d=l==="failed"?void 0:l;return ue(()=>d?.setText(n),[d,n]),te(()=>d?.mark(s??[]),[d,s]),te(()=>a&&d?.reveal(a),[d,a]),t(f,{children:[!l&&t(_e,{}),l==="failed"&&t(k,{tone:"bad",children:r(`This part of the page could not be loaded. Reload it.
页面的这一部分加载失败，请刷新页面。`)}),t("div",{class:"editor",ref:i,hidden:!d})]})}function xi(e){let[n,o]=e,s=n===255&&o===254?"utf-16le":n===254&&o===255?"utf-16be":"utf-8";try{let a=new TextDecoder(s,{fatal:!0}).decode(e);return a.includes("\0")?void 0:a.replace(/\r\n?/g,`
`)}catch{return}}function Ti(e){let n=new Map,o=0;return e.split(/\r?\n/).forEach((s,a)=>{let[,i,l=""]=/^\s*([^\s=]+)\s*=\s?(.*)$/s.exec(s)??[];i?n.set(i,l):s.trim()&&(o||=a+1)}),{values:Object.fromEntries(n),bad:o}}async function Po(e){if(e.size>16777216)throw new ve(r(`{name} is larger than 16 MiB.
{name} 超过 16 MiB。`,{name:e.name}));let n=xi(new Uint8Array(await e.arrayBuffer()));if(n===void 0)throw new ve(r(`{name} is not a UTF-8 text file. Save it as UTF-8 and open it again.
{name} 不是 UTF-8 文本。请另存为 UTF-8 后重新打开。`,{name:e.name}));return n}z(["off","已关闭"]);var cd={crontab:"crontab",systemd:"systemd",dkron:"Dkron",nomad:"Nomad","xxl-job":"XXL-JOB",cronicle:"Cronicle",kubernetes:"Kubernetes"},md=e=>e==="crontab"||e==="systemd",_i="*";async function dd(e,n){let o=["format","node","timezone","user","smtp","kind","cron"],{format:s="",node:a,...i}=Object.fromEntries(o.map(p=>[p,M(e,p).trim()])),l=M(e,"text"),c=l.trim()?[...n,{name:s,text:l}]:n,m=a===_i?{anywhere:!0}:{node:a},{parts:d,notes:u}=await D("POST","/v1/import",{format:s,files:c,...m,...i});if(d.length>1)throw new ve(r(`These jobs do not fit into one file. Import fewer, or use rota import --out.
这些作业无法放入一个文件。请分批导入，或使用 rota import --out。`));return{name:`${s}.hcl`,text:d[0]??"",notes:u}}function ud(){let[e,n]=_(""),o=x(C("/v1/nodes",{q:e.trim()})).data,s=(o?.items??[]).filter(({status:l})=>l!=="left").map(({name:l})=>[l,l]),[a,i]=_(!1);return o?.next_page_token&&!a&&i(!0),t(f,{children:[a&&t(B,{label:r(`Filter by name
按名称筛选`),type:"search",value:e,onInput:l=>n(l.currentTarget.value)}),t(le,{name:"node",label:r(`Node
节点`),options:[...s,[_i,r(`Any node
任意节点`)]]},s.join())]})}function pd({format:e}){return t(f,{children:[md(e)&&t(ud,{}),t(B,{label:r(`Time zone
时区`),name:"timezone",placeholder:"UTC"}),t(B,{label:r(`Default user
用户（条目未指定时）`),name:"user"}),t(B,{label:r(`Mail server
邮件服务器`),name:"smtp",placeholder:"localhost:25"}),e==="crontab"&&t(f,{children:[t(le,{name:"kind",label:r(`Crontab type
crontab 类型`),options:[["",r(`Detect automatically
按内容判断`)],["user",r(`User crontab
用户 crontab`)],["system",r(`System crontab
系统 crontab`)],["anacron","anacron"]]}),t(le,{name:"cron",label:r(`Cron implementation
cron 程序`),options:[["",r(`Unknown
未知`)],["debian","Debian"],["cronie","cronie"]]})]})]})}function Ci({onImported:e,onClose:n}){let[o,s]=_("crontab"),[a,i]=_([]),[l,c]=_(!1),[m,d]=_({}),u=H(null),p=v=>d({error:Q(v).message}),y=v=>{d({}),Promise.all(Array.from(v??[],async w=>({name:w.name,text:await Po(w)}))).then(w=>i($=>[...$.filter(({name:Y})=>!w.some(re=>re.name===Y)),...w]),p)},g=v=>{v.dataTransfer?.types.includes("Files")&&(v.preventDefault(),v.type==="drop"&&y(v.dataTransfer.files))},b=v=>{v.preventDefault(),d({busy:!0}),dd(new FormData(v.currentTarget),a).then(e).then(n,p)};return t(so,{wide:!0,title:r(`Import from another scheduler
从其他调度器导入`),onClose:n,children:t("form",{class:"import",onSubmit:b,onDragOver:g,onDrop:g,children:[t("div",{class:"options",children:[t(le,{name:"format",label:r(`Format
格式`),options:Object.entries(cd),value:o,onChange:v=>s(v.currentTarget.value)}),t(pd,{format:o})]}),t("label",{class:"field",children:[r(`Paste the text, or drop files here
粘贴文本，或将文件拖到此处`),t("textarea",{name:"text",class:"mono",wrap:"off",spellcheck:!1,onInput:v=>c(v.currentTarget.value.trim()!=="")})]}),a.length>0&&t("div",{class:"targets",children:[a.map(({name:v})=>t("span",{class:"tag",children:v},v)),t("button",{type:"button",class:"link",onClick:()=>i([]),children:r(`Remove the files
移除文件`)})]}),m.error&&t(k,{tone:"bad",children:m.error}),t("div",{class:"ends",children:[t("button",{type:"button",onClick:()=>u.current?.click(),children:r(`Open a file
打开文件`)}),t("input",{type:"file",multiple:!0,hidden:!0,ref:u,onChange:({currentTarget:v})=>{y(v.files),v.value=""}}),t("button",{type:"submit",class:"primary",disabled:m.busy===!0||!l&&a.length===0,children:r(`Open in the editor
放入编辑器`)})]})]})})}z(["leader","主节点"]);var fd=400,hd=1e3;async function gd({name:e,text:n,variables:o,shadow:s},a){let{values:i,bad:l}=Ti(o);if(l)throw new ve(r(`Line {n} of the variables must have the form NAME=VALUE.
变量的第 {n} 行不是 NAME=VALUE 格式。`,{n:l}),400);return D("POST",C("/v1/plan",{namespace:a,with_body:!0}),{files:[{name:e,text:n}],variables:i,shadow:s})}function Ao({name:e,text:n,variables:o,shadow:s},a){let[i,l]=_({answered:""}),[c,m]=_(0),d=H({busy:!1,missed:!1,took:0});te(()=>{let p=0,y=()=>{p=0,m(g=>g+1)};return ka(()=>({on:["job","pool","leader"]}),()=>p||=setTimeout(y,Math.max(hd,Ra(d.current.took))))},[]),te(()=>{if(!i.error||!lo(i.error))return;let p=setTimeout(()=>m(y=>y+1),en);return()=>clearTimeout(p)},[i]);let u=JSON.stringify([e,n,o,s,a]);return te(()=>{let p=d.current,g=setTimeout(()=>{if(p.missed=p.busy)return;p.busy=!0;let b=performance.now();gd({name:e,text:n,variables:o,shadow:s},a).then(v=>l({answered:u,plan:v}),v=>l({answered:u,error:Q(v)})).finally(()=>{p.busy=!1,p.took=performance.now()-b,p.missed&&m(v=>v+1)})},fd);return()=>clearTimeout(g)},[u,e,n,o,s,a,c]),{...i,request:u}}var Ur=500,Si=e=>e===void 0?"":JSON.stringify(e);function fn({changes:e}){return t("table",{class:"changes","aria-label":r(`Changes
变更`),children:[t("thead",{children:t("tr",{children:[t("th",{scope:"col",children:r(`Attribute
属性`)}),t("th",{scope:"col",children:r(`Before
之前`)}),t("th",{scope:"col",children:r(`After
之后`)})]})}),t("tbody",{children:[e.slice(0,Ur).map(n=>t("tr",{children:[t("th",{scope:"row",children:n.path}),t("td",{class:n.old===void 0?"":"removed",children:Si(n.old)}),t("td",{class:n.new===void 0?"":"added",children:Si(n.new)})]},n.path)),e.length>Ur&&t("tr",{children:t("td",{colSpan:3,children:r(`and {n} more
另有 {n} 项`,{n:e.length-Ur})})})]})]})}var yt=100,jn=({jobs:e,pools:n=[],receivers:o=[],declared:s=[]})=>e.some(a=>a.action!=="none")||[...n,...o,...s].some(({changed:a})=>a),Lo=({created:e,changed:n})=>e?"create":n?"update":"none",No=({of:e})=>e.length>yt?t(J,{children:r(`and {n} more
另有 {n} 项`,{n:e.length-yt})}):null;function Ri({of:e=[]}){return t(f,{children:e.slice(0,yt).map(n=>t(k,{tone:"warn",children:n},n))})}function Pi({error:e,onReveal:n}){return e.diagnostics.length===0?t(k,{tone:"bad",children:e.message}):t(f,{children:[e.diagnostics.slice(0,yt).map((o,s)=>t(k,{tone:o.warning?"warn":"bad",children:[o.line>0&&t("button",{class:"link place",onClick:()=>n(o),children:[o.file,":",o.line,":",o.column]})," ",t("strong",{lang:"en",children:o.summary}),t("p",{lang:"en",children:o.detail})]},s)),t(No,{of:e.diagnostics})]})}function bd({change:e}){let n=o=>t(S,{at:o,zone:e.timezone});return t(ne,{rows:[[r(`Last run
上次运行`),n(e.last_run)],[r(`Next run before the change
变更前的下次运行`),n(e.old_next)],[r(`Next run after the change
变更后的下次运行`),n(e.new_next)],[r(`Will be recorded as missed
将记为错过`),e.missed&&n(e.missed)]]})}function yd({job:e,zone:n}){return t("section",{class:"planned",children:[t("h3",{children:[t(R,{state:e.action})," ",t(Pe,{id:T(e.job)}),e.paused&&t(R,{state:"paused"}),e.shadow&&t(R,{state:"shadow"})]}),!!e.changes?.length&&t(fn,{changes:e.changes}),e.time_change&&t(bd,{change:e.time_change}),!!e.next?.length&&t("small",{children:r(`Due next
即将触发`)}),!!e.next?.length&&t("ol",{"aria-label":r(`Due next
即将触发`),children:e.next.map(o=>t("li",{children:t(S,{at:o,zone:n})},o))})]})}function Ai({of:e=[]}){return t(f,{children:e.slice(0,yt).map(n=>t("section",{class:"planned",children:[t("h3",{children:[t(R,{state:Lo(n)})," ",r(`Receiver {name}, {kind}
接收方 {name}（{kind}）`,{name:T(n),kind:n.kind})]}),n.attributes&&t("small",{children:n.attributes.join(", ")})]},T(n)))})}function Li({of:e=[]}){return t(f,{children:e.slice(0,yt).map(({kind:n,namespace:o,name:s="",...a})=>t("section",{class:"planned",children:t("h3",{children:[t(R,{state:Lo(a)})," ",n==="calendar"?r(`Calendar {name}
日历 {name}`,{name:T({namespace:o,name:s})}):n==="executor_app"?r(`Executor app {name}
执行器应用 {name}`,{name:T({namespace:o,name:s})}):r(`Defaults for namespace {namespace}
命名空间 {namespace} 的默认值`,{namespace:o})]})},`${n} ${o}/${s}`))})}function Ni({of:e}){return t("section",{class:"planned notes",children:[t("h3",{children:r(`Import notes
导入说明`)}),e.length===0&&t("p",{class:"muted",children:r(`Everything was converted.
所有内容均已转换。`)}),e.slice(0,yt).map(({file:n,line:o,level:s,message:a},i)=>t("p",{children:[t(R,{state:s})," ",t("span",{class:"mono",children:o?`${n}:${o}`:n})," ",t("span",{lang:"en",children:a})]},i)),t(No,{of:e})]})}function Oo({plan:e}){let n=({job:s})=>e.apply?.jobs?.find(({namespace:a,name:i})=>a===s.namespace&&i===s.name)?.schedules?.find(a=>a.timezone)?.timezone,o=e.jobs.toSorted((s,a)=>+(s.action==="none")-+(a.action==="none"));return t(f,{children:[t(Ri,{of:e.warnings}),e.pools?.map(s=>t("section",{class:"planned",children:t("h3",{children:[t(R,{state:Lo(s)})," ",r(`Pool {name}, limit {n}
资源池 {name}，上限 {n}`,{name:s.name,n:s.limit})]})},s.name)),t(Ai,{of:e.receivers}),t(Li,{of:e.declared}),o.slice(0,yt).map(s=>t(yd,{job:s,zone:n(s)},T(s.job))),t(No,{of:o}),!jn(e)&&t(J,{children:r(`Nothing would change.
没有任何变更。`)})]})}function Oi({answer:e}){return t("div",{class:"saved",role:"status",children:[t(k,{tone:"info",children:r(`Saved.
已保存。`)}),t(Ri,{of:e.warnings}),t(Ai,{of:e.receivers}),t(Li,{of:e.declared}),e.items.slice(0,yt).map(n=>t("section",{class:"planned",children:t("h3",{children:[t(R,{state:Lo(n)})," ",t(rn,{id:T(n.job)}),n.shadow&&t(R,{state:"shadow"}),t("span",{class:"muted",children:r(`Version {version}
版本 {version}`,{version:String(n.version)})})]})},T(n.job))),t(No,{of:e.items})]})}var Gr="(form)";async function Qr(e,n){let o=await D("GET",U(e,"",{version:n}));return o.inherits_notify&&o.spec&&(o.spec.notify=o.spec.notify?.filter(({task:s})=>s)),o}function $o({apply:e},n){return D("PUT","/v1/jobs",{...e,expect:n.length>0?n:void 0})}var Fn=async e=>(await D("POST","/v1/print",{job:e})).text??"";function $i(e,n){let o=`${e} ${n}`,[s,a]=_({});return te(()=>{if(!n)return;let i=!1;return Qr(e,n).then(({spec:l={}})=>Fn(l)).then(l=>i||a({data:l,of:o}),l=>i||a({error:Q(l),of:o})),()=>{i=!0}},[e,n,o]),s.of===o?s:{}}function jo(e){let n=e?U(e,"/versions"):null,{data:o,of:s}=x(n,{on:["job"],job:e});return s===n&&o?.items||[]}var Zr=e=>e.replace(/^([\da-f]{12})[\da-f]{28,52}(?=-dirty$|$)/,"$1");function Fo({versions:e,form:n}){let{file:o="",commit:s}=e.find(a=>a.commit)??e[0]??{};return s?t(k,{tone:"warn",children:r(`This job comes from Git ({file}, commit {commit}). Change it there: the next apply from Git undoes a change that is made here.
此作业来自 Git（{file}，提交 {commit}）。请在 Git 中修改：下次从 Git 应用时，在此处所做的更改会被覆盖。`,{file:o,commit:Zr(s)})}):!n||!o||o===Gr?null:t(k,{tone:"info",children:r(`This job was applied from {file}. The form keeps all settings, but not the comments and variables of that file.
此作业应用自 {file}。表单会保留所有设置，但不保留该文件中的注释和变量。`,{file:o})})}var wd=`job "hello" {
  schedule {
    cron     = "30 2 * * *"
    timezone = "Europe/Berlin"
  }

  task "greet" {
    driver  = "shell"
    command = "echo hello from $ROTA_NODE"
  }
}
`,ji=()=>h("calendar")?eo(h("calendar")):h("pool")&&Yn(h("pool"));function vd(e){let n=ki();return n?{...n,fromForm:!0}:{...Xn("sessionStorage",e)}}function Kr({original:e,version:n,namespace:o}){let s=`draft ${ji()||h("job")}`,[a,i]=_(()=>vd(s)),[l,c]=_({}),[m,d]=_(),[u,p]=_(),[y,g]=_(!1),b=H(null),v={...e,...a},{plan:w,error:$,request:Y,answered:re}=Ao(v,o),ee=re===Y,Ce=l.saved?.request===Y?l.saved.answer:void 0;ue(()=>Ot("sessionStorage",s,Ce?void 0:a),[s,a,Ce]);let it=oe=>{i(je=>({...je,...oe,base:je.base??(oe.text===void 0?void 0:n)})),c(je=>({...je,saved:void 0})),d(void 0)},Ht=oe=>c({error:Q(oe).message}),He=ke({to:"apply"}),Rn=ee&&w!==void 0&&jn(w)&&!l.busy&&!Ce,Lt=async()=>{if(!w)return;c({busy:!0});let oe=n===void 0?[]:w.jobs.filter(({job:Ve})=>T(Ve)===h("job")),je=await $o(w,oe.map(({job:Ve,action:xt})=>({job:Ve,version:xt==="create"?0:n??0})));c({saved:{request:Y,answer:je}}),a.fromForm&&Ot("sessionStorage",Ro(h("job")),void 0),i(Ve=>({...Ve,base:je.items.find(({job:xt})=>T(xt)===h("job"))?.version??Ve.base})),ro()},Me=oe=>{let je=oe.files?.[0];je&&Po(je).then(Ve=>it({name:je.name,text:Ve,notes:void 0}),Ve=>d(Q(Ve).message)),oe.value=""},Vt=t(f,{children:[v.text!==e.text&&!Ce&&t("button",{onClick:()=>i({}),children:r(`Discard changes
放弃修改`)}),t("button",{onClick:()=>b.current?.click(),children:r(`Open a file
打开文件`)}),t("button",{"aria-disabled":He!=="",title:He||void 0,onClick:()=>g(!He),children:r(`Import
导入`)}),y&&t(Ci,{onImported:it,onClose:()=>g(!1)}),t("input",{type:"file",hidden:!0,ref:b,onChange:oe=>Me(oe.currentTarget)})]}),Nt=t(f,{children:[t("label",{class:"shadow-mode",title:r(`New jobs record their scheduled times, but start no runs until you release them.
新作业只记录计划时间，转为正式之前不启动运行。`),children:[t("input",{type:"checkbox",checked:v.shadow??!1,onChange:oe=>it({shadow:oe.currentTarget.checked})}),r(`Shadow mode
影子模式`)]}),t(io,{class:"primary save",off:!Rn,denied:He,onClick:()=>{Lt().catch(Ht)},children:r(`Save
保存`)})]});return t("div",{class:"columns workbench",children:[t(P,{title:v.name,actions:Vt,children:[t(pn,{label:r(`Job file
作业文件`),text:v.text,onChange:oe=>it({text:oe}),diagnostics:ee?$?.diagnostics.filter(({file:oe})=>oe===v.name):void 0,reveal:u}),t("div",{class:"card-foot",children:[t("label",{class:"field",children:[r(`Namespace
命名空间`),t("input",{value:h("ns"),placeholder:o,onInput:oe=>Te({ns:oe.currentTarget.value})})]}),t("label",{class:"field",children:[r(`Variables
变量`),t("textarea",{rows:1,placeholder:"NAME=VALUE",value:v.variables,onInput:oe=>it({variables:oe.currentTarget.value})})]})]})]}),t(P,{title:r(`Planned changes
保存后的效果`),actions:Nt,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":r(`Planned changes
保存后的效果`),"aria-busy":!ee,children:[a.base!==void 0&&n!==void 0&&n>a.base&&t(k,{tone:"warn",children:r(`You started editing version {base}. Saving will replace version {version}, which was applied after that.
您的修改基于版本 {base}。保存将覆盖此后应用的版本 {version}。`,{base:String(a.base),version:String(n)})}),jr.value&&t(k,{tone:"warn",children:jr.value}),l.error&&t(k,{tone:"bad",children:l.error}),m&&t(k,{tone:"bad",children:m}),Ce&&t(Oi,{answer:Ce}),He&&t(k,{tone:"info",children:He}),$&&!He&&t(Pi,{error:$,onReveal:oe=>p({...oe})}),a.notes&&t(Ni,{of:a.notes}),w&&!Ce&&t(Oo,{plan:w})]})})]})}var kd=({form:e,text:n,verified:o})=>e==="json"||!o&&/\b(var|local)[.[]|\bfile\(/.test(n);function xd({job:e,source:n,namespace:o}){let s=kd(n)&&h("form")!=="hcl",a=$i(e,s?n.version:0),{name:i}=be(e);return t(f,{children:[s&&n.form==="hcl"&&t(k,{tone:"info",children:[r(`The job's file uses variables or other files, so the editor shows their values.
此作业的文件使用了变量或其他文件，因此编辑器显示的是它们的值。`)," ",t("a",{href:N({form:"hcl"}),children:r(`Edit the original source
编辑应用时的原文`)})]}),t(q,{of:s?a:{data:n.text},children:l=>t(Kr,{version:n.version,original:{name:`${i}.${s?"hcl":n.form}`,text:l,variables:""},namespace:o})})]})}function Td({address:e,namespace:n}){let o=x(e,{on:["audit"]});return t(q,{of:o,children:({file:{name:s="",text:a=""}})=>t(Kr,{original:{name:s,text:a,variables:""},namespace:n})})}function _d(){let e=h("job"),n=e?U(e,"/source"):null,o=x(n,{on:["job"],job:e}),s=jo(e),a=e||h("calendar"),i=h("ns").trim()||(a?be(a).namespace:Xt()),l=ji(),c=!l&&t("a",{class:"button",href:C("/ui/edit",{job:e}),children:r(`Use the form
使用表单`)});return t(j,{title:r(`Apply
应用`),actions:c,fill:!0,children:[t(Fo,{versions:s}),St.value?l?t(Td,{address:l,namespace:i},[St.value,l].join()):e?t(q,{of:o.error||o.of===n?o:{},children:m=>t(xd,{job:e,source:m,namespace:i},[St.value,e].join())}):t(Kr,{original:{name:"jobs.hcl",text:wd,variables:""},namespace:i},St.value):t(_e,{})]})}var Fi=/^(?:: (?=run ))?(job|run|node|worker|pool|calendar|receiver|secret|token|executor app) ([^\s,:]+)/;function Ei(e,n){if(!`${Xr.applied} ${Xr.backfilled}`.split(" ").includes(e.command))return[e];let[,o="",s=""]=/^([^:]*)(.*)$/s.exec(e.subject??"")??[],a=o.split(", ").map(l=>l+s),i=a.filter(l=>l.includes(n));return(i.length>0?i:a).map(l=>({...e,subject:l}))}function Di({command:e,subject:n=""}){let o=[],s=n;for(let i=Fi.exec(s);i;i=Fi.exec(s)){let[l,c="",m=""]=i;o.push({kind:c,name:m}),s=s.slice(l.length)}let a=e.endsWith("_silence")?/: silence (\w+)/.exec(s):null;return a&&(o.push({kind:"silence",name:a[1]??""}),s=s.replace(a[0],"")),{objects:o,rest:s.replace(/: (pause|resume|approved|rejected)(?=$| until|, reason)/,"").replace(/^[,:]? /,"")}}var Xr={applied:"put_jobs apply_file apply_receivers apply_declared",deleted:"delete_job delete_pool delete_calendar delete_receiver delete_executor_app delete_secret delete_quota",activated:"release_job",started:"start_run run_command",cancelled:"cancel_run abort_run",retried:"retry_run retry_run_with retry_shards",modified:"set_parallel update_run put_settings set_node_status set_node_labels advance_scaling",backfilled:"queue_backfills",backfills_cancelled:"cancel_backfills",drained:"drain_node",confirmed_dead:"confirm_dead",paused:"pause_handover",secured:"secure_cluster",set:"put_secret put_quota set_clock",released:"release_times",dismissed:"dismiss_failures",erased:"erase_history",created:"put_token",revoked:"delete_token",ended:"end_sessions expire_silence",silenced:"put_silence",enrolled:"register_worker",backup_restored:"restore_backup"};function Ii({command:e,subject:n=""}){return e==="set_paused"||e==="pause_many"?/^(?!.*, reason: ).*: resume$/.test(n)?"resumed":"paused":e==="decide_approval"?n.endsWith(": approved")?"approved":"rejected":e==="queue_backfills"&&n.endsWith(": heal")?"healed":Object.entries(Xr).find(([,o])=>o.split(" ").includes(e))?.[0]??e}function Cd({kind:e,name:n}){let{namespace:o,name:s}=be(n);return{node:Pn(n),worker:Pn(n),pool:Qt(n),calendar:Zt(n),receiver:C("/ui/receivers",{ns:o,name:s}),secret:C("/ui/secrets",{ns:o,name:s}),token:ke({to:"administer"})?void 0:C("/ui/tokens",{name:n}),silence:C("/ui/silences",{id:n,ended:1}),"executor app":C("/ui/executors",{ns:o,app:s})}[e]}function Sd({object:e}){let{kind:n,name:o}=e;if(n==="job")return t(Xe,{id:T(be(o))});if(n==="run")return t(X,{id:o});let s=Cd(e);return t(s?"a":"span",{class:"name",href:s,title:o,children:t(Pe,{id:o})})}function Rd(e){return{job:r(`Job
作业`),run:r(`Run
运行`),node:r(`Node
节点`),worker:r(`Node
节点`),pool:r(`Pool
资源池`),calendar:r(`Calendar
日历`),receiver:r(`Receiver
接收方`),secret:r(`Secret
机密`),token:r(`Token
令牌`),silence:r(`Silence
静音`),"executor app":r(`App
应用`)}[e]??e}function Mi({row:e}){let{objects:n,rest:o}=Di(e);return n.length===0?t(E,{text:o}):t("span",{class:"audited",title:dt(e.subject??""),children:[n.map((s,a)=>t(f,{children:[t("small",{children:Rd(s.kind)}),t(Sd,{object:s})]},a)),o&&t("span",{class:"details",children:dt(o)})]})}function Yr({of:{principal:e,kind:n,claimed:o,address:s}}){let a=[e&&L(n),o&&r(`name not verified
名称未经验证`),s].filter(Boolean).join(" · ");return t("span",{title:`${e??L(n)} · ${a}`,children:[e??L(n)," ",t("small",{children:a})]})}var Pd=()=>[{title:r(`Time
时间`),width:ln(),cell:e=>t(S,{at:e.time})},{title:r(`Change
操作`),width:130,cell:e=>t("span",{title:e.command,children:L(Ii(e))})},{title:r(`Subject
对象`),ownLine:!0,cell:e=>t(Mi,{row:e})},{title:r(`By
操作者`),share:18,ownLine:!0,cell:e=>t(Yr,{of:e})}];function Ad(){let e={subject:h("subject").trim(),principal:h("principal").trim()},n=de("/v1/audit",e,{on:["audit"]}),o=n.rows?.flatMap(s=>Ei(s,e.subject));return t(j,{title:r(`Audit
审计`),fill:!0,children:[t(me,{children:[t(gt,{name:"subject",label:r(`Filter by subject
按对象筛选`),main:!0}),t(gt,{name:"principal",label:r(`Exact user
操作者（全名）`)})]}),t(mn,{list:{...n,rows:o,data:n.data&&{...n.data,items:o??[]}},label:r(`Audit
审计`),columns:Pd(),keyOf:({seq:s,subject:a=""})=>`${s} ${a}`,empty:r(`No change matches the filter.
没有符合条件的操作。`)})]})}var Ld=.85;function Ue({used:e,limit:n,text:o}){let s=n>0?Math.min(e/n,1):0;return t("span",{class:"meter",children:[t("span",{class:"track",children:t("span",{class:s>=Ld?"warn":"busy",style:{width:`${s*100}%`}})}),o??`${A(e)} / ${A(n)}`]})}function En(e){let n=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4),o=e/1024**n;return`${o.toFixed(n>0&&o<10?1:0)} ${["B","KiB","MiB","GiB","TiB"][n]??""}`}var es=(e=0)=>`${Math.round(e*100)}%`,Nd=e=>`${e.days?.join(",")??""} ${[e.from,e.to].join("–")} ${e.timezone??"UTC"}: ${r(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min,max:e.max})}`;function Od({steps:e}){return t("span",{class:"spaced",children:e.map(({request:n,state:o,name:s,error:a})=>t("span",{title:a,children:t(R,{state:o,children:[s,L(o),a].filter(Boolean).join(" · ")})},n))})}var $d=()=>[{title:r(`Time
时间`),width:we,cell:({at:e})=>t(S,{at:e})},{title:r(`Decision
决策`),width:190,cell:({kind:e,nodes:n,want:o})=>`${e==="up"?r(`Scale up
扩容`):r(`Scale down
缩容`)} ${n} → ${o}`},{title:r(`Load
负载`),width:80,show:"minor",cell:({load:e})=>es(e)},{title:r(`Reason
原因`),cell:({reason:e})=>t(E,{text:e})},{title:r(`Steps
步骤`),cell:Od}];function jd({events:e}){let n=e.flatMap(({steps:o})=>o.flatMap(({state:s,request:a})=>s==="missing"?a:[])).join(", ");return n===""?null:t(k,{tone:"bad",children:[r(`Scaling up is suspended, because the machines of {requests} have not joined. Terminate them at the provider, then run:
已停止购买：{requests} 的机器未加入。请先在提供方释放它们，然后执行：`,{requests:n})," ",t("code",{children:"rota autoscale resume"})]})}function Fd({settings:e}){let n=x("/v1/nodes/summary",{on:["node","run"],every:5e3}).data,o=s=>n?n.servers[s]+n.workers[s]:0;return t("div",{class:"card padded",children:t(ne,{rows:[[r(`Provider
提供方`),e.provider?L(e.provider):r(`off
已关闭`)],[r(`Nodes ready
就绪节点`),n&&String(o("ready_for_jobs"))],[r(`Load
负载`),n&&t(Ue,{used:o("load"),limit:o("capacity")})],[r(`Limits
范围`),e.provider&&r(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min??0,max:e.max??0})],[r(`Limits by time of day
分时段范围`),e.hours?.map(Nd).join(" · ")],[r(`New nodes per hour
每小时最多新增`),e.max_per_hour],[r(`Managed join tokens
所管理工作节点的加入令牌`),e.worker_tokens?.join(", ")],[r(`Scale up above
扩容阈值`),e.provider&&es(e.scale_up_at)],[r(`Scale down below
缩容阈值`),e.provider&&es(e.scale_down_at)],[r(`Window
观察窗口`),e.provider&&bt(e.window)],[r(`Scale-up cooldown
扩容冷却`),e.provider&&bt(e.up_cooldown)],[r(`Scale-down cooldown
缩容冷却`),e.provider&&bt(e.down_cooldown)]]})})}function Ed(){let e=x("/v1/autoscale",{on:["node","audit"],every:5e3});return t(j,{title:r(`Autoscaling
自动伸缩`),children:t(q,{of:e,children:({settings:n,events:o})=>t(f,{children:[t(jd,{events:o}),t(ge,{of:e.data}),t(Fd,{settings:n}),t(P,{title:r(`Decisions
决策`),children:n.provider||o.length>0?t(I,{label:r(`Decisions
决策`),columns:$d(),rows:o,keyOf:({index:s})=>String(s),empty:r(`None yet.
暂无。`)}):t(J,{children:[t("p",{children:r(`Autoscaling is off. An admin can turn it on with:
自动伸缩未开启。管理员可用以下命令开启：`)}),t("code",{children:"rota autoscale set --help"})]})})]})})})}z(["off","已关闭"]);var ts=["30 2 * * *","*/15 9-17 * * MON-FRI","0 6 1 * *","@weekly"],Dd=["UTC",...Intl.supportedValuesOf("timeZone")];function Id({dst:e}){if(!e)return null;let n=e==="gap"?r(`The clock change skips this time, so the job runs right after the change.
该时间被时钟跳过，因此在其后立即运行。`):r(`This time occurs twice because of the clock change.
该时间会出现两次。`);return t("span",{class:"spaced",title:n,children:[t(R,{state:"late",children:L(e)}),n]})}var Md=e=>[{title:r(`Due
计划时间`),width:we,cell:({time:n})=>t(S,{at:n,zone:e})},{title:e,width:230,show:"minor",cell:({time:n})=>t("span",{class:"mono local",children:n})},{title:r(`From now
距现在`),width:130,cell:({time:n})=>t(on,{at:n})},{title:r(`Daylight saving
夏令时`),cell:Id}];function Eo({name:e,label:n,placeholder:o,list:s}){return t("label",{class:"field",children:[n,t("input",{name:e,class:e==="expr"?"mono":"","data-key":e==="expr"?"/":void 0,list:s,value:h(e),placeholder:o,spellcheck:!1,autocomplete:"off",onInput:a=>Te({[e]:a.currentTarget.value})})]})}function Jd(){let e=h("expr").trim()||ts[0],n=h("tz").trim()||"UTC",{namespace:o,name:s}=be(h("job").trim()),a=C("/v1/cron",{expr:e,tz:n,namespace:o,job:s,after:h("after").trim(),lang:se.value}),i=x(a,{every:1e4});return t(j,{title:r(`Cron
Cron`),zone:Z(void 0,n),children:[t("div",{class:"card padded cron",children:[t(Eo,{name:"expr",label:r(`Expression
表达式`),placeholder:ts[0]??""}),t(Eo,{name:"tz",label:r(`Time zone
时区`),placeholder:n,list:"zones"}),t(Eo,{name:"after",label:r(`After
之后`),placeholder:"2027-03-27T00:00:00Z"}),/(?<![a-z])h(?![a-z])|~/i.test(e??"")&&t(Eo,{name:"job",label:r(`Job, whose name decides H and ~
作业（其名称决定 H 和 ~ 的取值）`),placeholder:"default/backup"}),t("datalist",{id:"zones",children:Dd.map(l=>t("option",{value:l},l))}),t("p",{class:"spaced",children:[t("span",{class:"muted",children:r(`Minute, hour, day of month, month, day of week; or with seconds first. Try:
依次为分、时、日、月、星期，最前面可加秒。例如：`)}),ts.map(l=>t("a",{class:"tag mono",href:N({expr:l}),children:l},l))]})]}),t(q,{of:i,children:({words:l,timezone:c,times:m})=>t(P,{title:l,class:"cron-times",children:t(I,{label:r(`Due times
计划时间`),columns:Md(c),rows:m,keyOf:({time:d})=>d,empty:r(`This expression has no future times.
不会再触发。`)})})})]})}function Do({to:e,requires:n}){return ke(n)?null:t("a",{class:"button",href:e,children:[t(ae,{name:"edit"}),r(`Edit
编辑`)]})}var Io=({of:e,text:n})=>e.error?.status===404?t(k,{tone:"info",children:n}):t(ie,{of:e}),Mo=({file:e})=>t(P,{title:r(`Definition
定义`),class:"source",children:t(pn,{label:r(`Definition
定义`),text:e.text??""})}),ns=50,Bd=()=>[{title:r(`Job
作业`),cell:e=>t(rn,{id:T(e)})},{title:r(`State
状态`),width:150,cell:e=>t(wo,{job:e})},{title:r(`Next
下次触发`),width:we,show:"minor",cell:e=>t(S,{at:e.next,job:T(e)})}];function Jo({ns:e,...n}){let o=C("/v1/jobs",{namespace:e??"*",...n,brief:!0,per_page:ns}),s=x(o,{on:["job"]}),a=s.data?.total??0,i=a>0&&t(f,{children:[a>ns&&t("span",{class:"muted",children:r(`Only the first {n} are shown.
仅显示前 {n} 个。`,{n:ns})}),t("a",{href:C("/ui/jobs",{ns:e,...n}),children:r(`{n} job|{n} jobs
{n} 个作业`,{n:a})})]});return t(P,{title:r(`Jobs that use it
使用它的作业`),actions:i,class:"users",children:[t(ie,{of:s}),t(I,{tall:!0,label:r(`Jobs that use it
使用它的作业`),columns:Bd(),rows:s.data?.items??(s.error&&[]),keyOf:T,empty:!s.error&&r(`No job uses it.
没有作业使用它。`)})]})}var qd=e=>t("a",{class:"name",href:Zt(e),title:e,children:t(Pe,{id:e})}),zd=()=>[{title:r(`Name
名称`),text:e=>V(T(e)),cell:e=>qd(T(e))},{title:r(`Country
国家或地区`),width:110,cell:({country:e})=>t(E,{text:e})},{title:r(`Holiday entries
假日条目`),width:140,show:"minor",cell:({holidays:e=[]})=>A(e.length)},{title:r(`Workday entries
工作日条目`),width:140,show:"minor",cell:({workdays:e=[]})=>A(e.length)},{title:r(`Warning
警告`),cell:({warning:e})=>t(E,{text:e})}];function Wd(){let e=de("/v1/calendars",et(),{on:["audit"]});return t(j,{title:r(`Calendars
日历`),children:[t("p",{class:"description",children:r(`A calendar defines working days and holidays. A schedule refers to it with only_on.
日历定义工作日和假日，计划通过 only_on 引用它。`)}),t(ut,{}),t(Oe,{label:r(`Calendars
日历`),list:e,columns:zd(),keyOf:T,empty:r(`There are no calendars. Define one with a calendar block in a job file.
还没有日历。可在作业文件中用 calendar 块定义。`)})]})}function Hd({id:e}){let n=x(eo(e),{on:["audit"]}),{namespace:o,name:s}=be(e),{calendar:a,file:i}=n.data??{},l=i&&t(Do,{to:C("/ui/apply",{calendar:e}),requires:{to:"apply",namespace:o}});return t(j,{title:r(`Calendar {name}
日历 {name}`,{name:V(e)}),actions:l,children:[t(Io,{of:n,text:r(`This calendar does not exist. It may have been deleted.
此日历不存在，可能已被删除。`)}),a?.warning&&t(k,{tone:"warn",children:t("span",{lang:"en",children:a.warning})}),i&&t(Mo,{file:i}),i?t(Jo,{ns:o,calendar:s}):!n.error&&t(_e,{})]})}var Vd=({name:e,jobs:n})=>n>0&&!Qe.value?.isolated?t("a",{href:C("/ui/jobs",{pool:e}),children:A(n)}):A(n),Ud=()=>[{title:r(`Pool
资源池`),cell:({name:e})=>t("a",{class:"name",href:Qt(e),title:e,children:e})},{title:r(`In use
已使用`),cell:({used:e,limit:n})=>t(Ue,{used:e,limit:n})},{title:r(`Free
空闲`),width:110,show:"minor",cell:({used:e,limit:n})=>A(Math.max(n-e,0))},{title:r(`Jobs
作业`),width:110,cell:Vd}];function Gd(){let e=x("/v1/pools?per_page=1000",{on:["pool"]});return t(j,{title:r(`Pools
资源池`),fill:!0,children:[t("p",{class:"description",children:r(`A pool limits how many of the tasks that use it run at the same time, across all jobs and nodes.
资源池限制使用它的任务的并发量，不区分作业和节点。`)}),t(ie,{of:e}),t(I,{main:!0,label:r(`Pools
资源池`),columns:Ud(),rows:e.data?.items??(e.error&&[]),keyOf:({name:n})=>n,empty:!e.error&&r(`There are no pools. Define one with a pool block in a job file.
还没有资源池。可在作业文件中用 pool 块创建。`)})]})}function Qd({name:e}){let n=x(Yn(e),{on:["pool"]}),{pool:o,file:s}=n.data??{},a=o&&t(Do,{to:C("/ui/apply",{pool:e}),requires:{to:"administer"}});return t(j,{title:r(`Pool {name}
资源池 {name}`,{name:e}),actions:a,children:[t(Io,{of:n,text:r(`This pool does not exist. It may have been deleted.
此资源池不存在，可能已被删除。`)}),o&&t(ne,{rows:[[r(`In use
已使用`),t(Ue,{used:o.used,limit:o.limit})]]}),s&&t(Mo,{file:s}),o?t(Jo,{pool:e}):!n.error&&t(_e,{})]})}var Ji={node_lost:"节点失联",no_leader:"集群没有主节点",clock_off:"时钟有偏差",disk_full:"磁盘空间不足",receiver_failing:"无法向通知接收方发送消息",node_faulty:"节点无法启动任务",scaling_stuck:"自动伸缩停滞",node_behind:"节点的状态落后",name_conflict:"多个节点使用同一名称",node_awaited:"有作业在无限期等待一个失联的节点",node_out_of_service:"节点长期停用",node_failing:"节点上的作业全部失败",no_ready_node:"没有就绪的节点",voter_lost:"有投票节点无法访问",voter_off:"停用的投票节点长期无法访问",state_differs:"服务器之间的状态不一致",spent_times:"时钟回拨后，部分计划时间不会再次运行",output_copies:"输出副本滞后或无法保存",slow_disk:"磁盘写入缓慢",elections:"主节点选举过于频繁",backup:"备份失败或缺失",upgrade:"日志格式无法升级",crash_loop:"agent 反复崩溃",certificate:"证书即将过期或已过期",token:"令牌即将过期或已过期",bulk_pause:"批量暂停仍未结束",quota_full:"命名空间的配额已满",job_failing:"作业持续失败",job_missed:"作业错过了计划时间",job_paused:"作业长期暂停",schedule_ends:"作业的计划即将结束",run_waiting:"运行等待过久",run_blocked:"运行受阻",run_slow:"运行缓慢",shard_failed:"运行中有分片失败",work_undone:"有计划时间的工作未完成",long_task:"任务的运行时间远超平常",approval:"审批等待过久",poll:"轮询等待过久",awaited_run:"等待其他运行过久",backfill_blocked:"回填队列受阻",notify_failing:"notify 块的通知发送失败",heartbeat_withheld:"心跳已暂停发送",calendar_ends:"日历缺少未来的日期",no_executor:"应用没有已注册的执行器",no_app:"作业所需的执行器应用未声明",no_secret:"所需的机密不存在或不可用",no_node:"没有节点满足作业的要求",pool_too_small:"资源池小于任务所需",quota_too_small:"命名空间的配额小于任务所需",broken_link:"作业依赖的另一个作业不存在或不可用",upstream_idle:"作业依赖的另一个作业目前不运行",upstream_unscheduled:"上游作业已没有计划",unscheduled_wait:"所等待的作业没有相应的计划",successes_dropped:"任务与参数的组合过多，最早的成功记录已被丢弃",never_due:"作业永远不会到期",no_receiver:"命名空间没有通知接收方",path_trigger:"路径触发器无法读取目录或提交运行",boot_trigger:"开机触发器无法提交运行",reload:"重新加载配置被拒绝",schedule:"主节点无法计算作业的计划时间",call_refused:"对作业的调用被拒绝",worker_refused:"工作节点被拒绝加入",snapshot:"节点无法写入快照",setting:"agent 的配置项引用了本机没有的内容",key_file:"密钥文件缺少所需的密钥",storage:"节点无法保存任务的文件",fence:"主节点无法强制关闭失联的节点",gossip:"gossip 无法到达其他服务器",archive_gap:"服务器的归档不完整",archive_loss:"部分归档记录已丢失"};function Bi({problem:e="",subject:n="",node:o,job:s,text:a}){if(!Object.hasOwn(Ji,e))return a;let i=!["",o,s,e].includes(n)&&!n.startsWith("group/");return`${Ji[e]??""}${i?`：${n}`:""}`}z(["leader","主节点"]);function Zd({from:e,until:n,restarted:o}){let s=G(O(n)-O(e)),a=o?r(`for at most {duration}; nodes were down
最多持续{duration}，期间节点停机`,{duration:s}):r(`for {duration}
持续{duration}`,{duration:s});return{id:`outage ${e??""}`,at:O(e),kind:"leader",state:"no_leader",subject:"",detail:a}}var os=[["leader","leader_elected,leader_transferred"],["node","node_joined,node_lost,node_stopped,node_back,node_left,agent_restarted,agent_crashed,version_changed"],["problem","problem_started,problem_ended"],["cluster","format_raised,clock_set,backup_restored"]];function Kd(e,n){let{from:o,to:s,problem:a,text:i,kind:l}=e;return n==="problem"?se.value==="zh"?Bi(e):`${L(a??"")}: ${i}`:l==="agent_crashed"?r(`Restarted after a crash, a kill or a power cut
在崩溃、被强制终止或断电后重新启动`):o?s?`${o} → ${s}`:l==="backup_restored"?r(`Backup of {from}
{from} 的备份`,{from:o}):r(`Previously {from}
此前为 {from}`,{from:o}):""}function Xd(e){let{seq:n,at:o,kind:s,node:a="",namespace:i,job:l,more:c=0,more_nodes:m=[]}=e,d=os.find(([,y])=>y.split(",").includes(s))?.[0]??"cluster",u=c>0&&r(`Other workers: {more} ({names})
另有 {more} 个工作节点（{names}）`,{more:c,names:m.join(", ")+(c>m.length?", …":"")}),p=[Kd(e,d),u].filter(Boolean).join(" · ");return{id:`history ${n}`,at:O(o),kind:d,state:s,subject:a,detail:p,original:d==="problem"?e.text:void 0,job:i&&l?T({namespace:i,job:l}):void 0}}var Yd=()=>[{title:r(`Time
时间`),width:we,cell:({at:e,job:n})=>t(S,{at:e,job:n})},{title:r(`Kind
类型`),width:110,show:"minor",cell:({kind:e})=>L(e)},{title:r(`Event
事件`),width:170,cell:({state:e})=>t(R,{state:e})},{title:r(`Subject
对象`),share:16,cell:({subject:e,job:n})=>n?t(Xe,{id:n}):e?t(_t,{names:[e]}):t(ye,{})},{title:r(`Details
详情`),cell:({subject:e,job:n,detail:o,original:s})=>t(E,{text:[n&&e,o].filter(Boolean).join(" · "),original:s,job:n})},{title:r(`Run
运行`),width:134,show:"minor",cell:({run:e})=>t(X,{id:e})}],eu="draining,maintenance,standby,faulty";function tu(){let e=os.find(([u])=>u===h("kind"))?.[1],n=x(C("/v1/cluster-events",{kinds:e,per_page:1e3}),{on:["leader","node"],every:5e3}),o=x("/v1/outages",{on:["leader"],every:1e4}),s=x("/v1/nodes?role=server&per_page=1000",{on:["node"]}),a=x(`/v1/nodes?role=worker&state=${eu}&per_page=1000`,{on:["node"]}),i=x("/v1/notifications?namespace=*&per_page=1000",{on:["notification"]}),l=[n,o,s,a,i],[c]=[n.data,o.data,i.data].sort((u,p)=>O(p?.incomplete?.complete_from)-O(u?.incomplete?.complete_from)),m=[...n.data?.items.map(Xd)??[],...ba.value,...o.data?.items.map(Zd)??[],...[s,a].flatMap(({data:u})=>u?.items??[]).filter(u=>wa(u.set_status,u)).map(u=>ya(u,u.set_status)),...i.data?.items.map(u=>va(u))??[]],d=[...new Map(m.map(u=>[u.id,u])).values()].filter(({kind:u})=>!h("kind")||u===h("kind")).sort((u,p)=>p.at-u.at);return t(j,{title:r(`Events
事件`),fill:!0,children:[t(me,{children:[t(Je,{name:"kind",label:r(`Kind
类型`),all:r(`Any kind
所有类型`),words:[...os.map(([u])=>u),"notification"]}),t("span",{class:"muted",children:r(`Delivered notifications and earlier drains appear only if this tab has seen them.
已送达的通知和较早的排空操作仅在本标签页观察到时才会显示。`)})]}),t(ie,{of:l.find(({error:u})=>u)??{}}),t(ge,{of:c}),t(I,{main:!0,label:r(`Events
事件`),columns:Yd(),rows:l.every(({data:u,error:p})=>u??p)?d:void 0,keyOf:({id:u})=>u,empty:r(`There are no events.
没有事件。`)})]})}function Bo({namespace:e,name:n}){let o=T({namespace:e,name:n});return t("a",{class:"name",href:C("/ui/executors",{ns:e,app:n}),title:o,children:t(Pe,{id:o})})}var nu=e=>({verb:r(`Delete
删除`),dangerous:!0,body:t("p",{children:r(`The app's executors can no longer register. An app cannot be deleted while a job or a run calls it.
该应用的执行器将无法再注册。仍被作业或运行调用的应用不能删除。`)}),targets:[{name:V(T(e)),requires:{to:"administer"},perform:()=>D("DELETE",C(`/v1/executor-apps/${encodeURIComponent(e.name)}`,{namespace:e.namespace}))}]});function ou({app:e}){return e.token_missing?t(R,{state:"missing",children:r(`token missing
缺少令牌`)}):e.executors>0?t(R,{state:"ok"}):t(R,{state:"degraded",children:r(`no executor
没有执行器`)})}var ru=()=>[{title:r(`App
应用`),cell:e=>t(Bo,{...e})},{title:r(`State
状态`),width:150,cell:e=>t(ou,{app:e})},{title:r(`Executors
执行器`),width:100,cell:e=>A(e.executors)},{title:r(`Running
运行中`),width:90,show:"minor",cell:e=>A(e.running)},{title:r(`Networks
网段`),show:"minor",cell:e=>t(E,{text:e.networks.join(", ")})},{title:r(`Token secret
令牌所在的机密`),show:"minor",cell:e=>t(E,{text:e.token_secret})},{...pt(e=>[nu(e)]),width:90}],su=()=>[{title:r(`Address
地址`),cell:({address:e})=>t(E,{text:e})},{title:r(`Running
运行中`),width:90,cell:({running:e})=>A(e)},{title:r(`App
应用`),cell:({namespace:e,app:n})=>t(Bo,{namespace:e,name:n})},{title:r(`Registered
注册时间`),width:we,cell:e=>t(S,{at:e.registered_at})}];function au(){return t(J,{children:[t("p",{children:r(`There are no executor apps. To connect an application:
没有执行器应用。接入应用的步骤：`)}),t("p",{children:r(`1. Set xxl_job_listen on the servers, and store the app's access token as a secret.
1. 在服务器上设置 xxl_job_listen，并将应用的访问令牌保存为机密。`)}),t("p",{children:r(`2. As an admin, apply a job file with an executor_app block.
2. 以管理员身份应用包含 executor_app 块的作业文件。`)}),t("p",{children:r(`3. Set the application's XXL-JOB admin address and token, and restart it.
3. 修改应用的 XXL-JOB 调度中心地址和令牌，然后重启应用。`)})]})}function iu(){let e={on:["audit"],every:3e3},n=de("/v1/executor-apps",et(),e),o=de("/v1/executors",{...et(),app:h("app")},e,"executors"),s=h("app")&&!n.data?.next_page_token&&n.rows?.filter(({name:a})=>a===h("app"));return t(j,{title:r(`Executors
执行器`),children:[t("p",{class:"description",children:r(`Executors are instances of your applications. They run the handlers of xxl-job tasks.
执行器是应用的实例，负责运行 xxl-job 任务的处理器（JobHandler）。`)}),t(ut,{children:t(Ne,{name:"app",label:r(`App
应用`)})}),n.data?.items.length===0&&!h("page")?t(au,{}):t(f,{children:[t(Oe,{label:r(`Executor apps
执行器应用`),list:s?{...n,rows:s}:n,columns:ru(),keyOf:T,empty:r(`No app matches the filter.
没有符合条件的应用。`)}),t(P,{title:r(`Registered executors
已注册的执行器`),children:t(Oe,{label:r(`Registered executors
已注册的执行器`),list:o,columns:su(),keyOf:({namespace:a,app:i,address:l})=>`${a}/${i} ${l}`,empty:r(`No executor is registered. If a server refused one, its log has the reason.
没有已注册的执行器。如果注册被拒绝，服务器的日志中有原因。`)})})]})]})}function qi({name:e,label:n}){let o=Z(),s=Ze(h(e),he()),a=({currentTarget:{value:l}})=>{let c=Ze(`${l}Z`,0);c&&Te({...Ja,[e]:lt(_a(c,o))})},i=s?De(s,o).slice(0,16):"";return t("input",{type:"datetime-local",name:e,"aria-label":n,defaultValue:i,onChange:a},`${o} ${Kt.value}`)}var zi=["-1h","-12h","-24h","-7d","-30d"];function hn({usual:e=""}){let n=h("from")||e,o=h("to")!==""||n!==""&&!zi.includes(n),s=a=>{let i=Ze(n,he())||Ze("-24h",he()),l=c=>lt(Math.ceil(c/6e4)*6e4);W(Ft(a==="custom"?{from:l(i),to:l(he())}:{from:a,to:null}))};return t(f,{children:[t("select",{name:"period","aria-label":r(`Period
时间范围`),value:o?"custom":n,onChange:a=>s(a.currentTarget.value),children:[!e&&t("option",{value:"",children:r(`Any time
不限时间`)}),zi.map(a=>t("option",{value:a,children:r(`Last {duration}
最近{duration}`,{duration:G(Le(a))})},a)),t("option",{value:"custom",children:r(`Custom range
自定义…`)})]}),o&&t("span",{class:"range",children:[t(qi,{name:"from",label:r(`From
从`)}),"–",t(qi,{name:"to",label:r(`To
到`)})]})]})}var Wi="-24h",rs=3,Hi=50;function ss({report:e,filter:n,children:o}){if(e.truncated)return t("span",{children:o});let a={...{ns:h("ns"),job:h("job"),q:h("q"),label:ht("label")},failure_group:"any",by:"ended",from:e.from,to:e.to,...n};return t("a",{href:C("/ui/runs",a),children:o})}var Vi=e=>r(`{n} failed run|{n} failed runs
{n} 次失败的运行`,{n:e}),lu=(e,n)=>[{title:r(`State
状态`),width:136,cell:o=>o.failing?t(R,{state:"failing"}):t(R,{state:"none",children:r(`past failure
过去的失败`)})},{title:r(`Failed runs
失败的运行`),width:100,show:"minor",cell:({namespace:o,job:s,runs:a})=>t(ss,{report:e,filter:{failure_group:n.id,ns:o,job:s},children:A(a)})}];function cu({report:e,group:n}){let{id:o,jobs:s,failure:a}=n,i=h("open")===o,l=s.filter(({failing:m})=>m).map(si),c=l.length>1&&t(F,{action:{...cn(l),verb:r(`Retry all failing jobs
重试仍在失败的作业`)}});return t(P,{title:n.retry_cancelled?r(`The run failed, and its retry was cancelled
运行失败，且其重试已被取消`):t(ai,{jobs:s}),actions:c,class:"failure",children:[t("p",{class:"spaced muted",children:[t(ss,{report:e,filter:{failure_group:o},children:Vi(n.runs)}),t("span",{children:r(`{n} job|{n} jobs
{n} 个作业`,{n:s.length})}),n.runs>1&&t("span",{children:[t(S,{at:n.first_at})," – ",t(S,{at:n.last_at})]}),!!a?.exit_code&&n.error_line&&t("span",{children:r(`exit code {code}
退出码 {code}`,{code:String(a.exit_code)})}),a?.kind!=="exit"&&s.length===1&&t("span",{class:"error-line",children:s[0]?.error_line})]}),t(ii,{jobs:i?s:s.slice(0,rs),more:lu(e,n)}),s.length>rs&&t("div",{class:"card-foot",children:t("button",{class:"link","aria-expanded":i,onClick:()=>W(N({open:i?null:o})),children:i?r(`Show fewer
收起`):r(`Show {n} more
显示其余 {n} 项`,{n:s.length-rs})})})]})}function mu({report:e}){let n=xe("groups")||Hi;return t(f,{children:[t(ge,{of:e}),e.truncated&&t(k,{tone:"warn",children:r(`Only the newest {n} failures are counted. Choose a shorter period for the others.
只统计了最近的 {n} 次失败。请选择更短的时段以查看其余的失败。`,{n:e.runs})}),e.runs===0&&t(J,{children:e.incomplete?r(`None of the stored records match.
已保存的记录中没有匹配项。`):r(`No run has failed in this period.
此时段内没有失败的运行。`)}),e.groups.slice(0,n).map(o=>t(cu,{report:e,group:o},o.id)),e.groups.length>n&&t("button",{onClick:()=>W(N({groups:n+Hi})),children:r(`Show more causes
显示更多原因`)})]})}function du(){let e=C("/v1/failures",{...Be(),from:h("from")||Wi,to:h("to")}),n=x(e,{on:["run"]}),o=n.data,s=!!o?.runs&&t("span",{class:"spaced muted",children:[t(ss,{report:o,children:Vi(o.runs)}),r(`{n} cause|{n} causes
{n} 种原因`,{n:o.groups.length})]});return t(j,{title:r(`Failures
失败`),aside:s,children:[t(me,{children:[t(mt,{}),t(hn,{usual:Wi})]}),t(q,{of:n,children:a=>t(mu,{report:a})})]})}var st=(e=[],n,o)=>e.map((s,a)=>a===n?{...s,...o}:s),at=(e=[],n)=>e.filter((o,s)=>s!==n),gn=(e=[],n,o)=>[...e.filter(s=>s!==n),...o?[n]:[]];function qo(e,n=[]){let o=n.length+1;for(;n.some(({name:s})=>s===`${e}${o}`);)o++;return`${e}${o}`}function Ui({tasks:e=[],notify:n=[]},o=""){let s=JSON.stringify([e,n]);return s.includes(`tasks.${o}.output`)||s.includes(`tasks.${o}.body`)}function Gi(e,n,o){let s=a=>a===""&&!n?o:a;return{...e,schedules:e.schedules?.map(a=>({...a,timezone:s(a.timezone)}))}}function as(e,n,o){let s=e.tasks?.[n]?.name,a=l=>l===s?o:l,i=e.tasks?.map(l=>({...l,depends_on:l.depends_on&&[...new Set(l.depends_on.flatMap(c=>a(c)??e.tasks?.[n]?.depends_on??[]))],shards:l.shards&&{...l.shards,items_from:a(l.shards.items_from)}}));return{...e,tasks:o===void 0?at(i,n):st(i,n,{name:o}),output_from:a(e.output_from),notify:e.notify?.filter(({task:l})=>o!==void 0||l!==s).map(l=>({...l,task:a(l.task),params_from:a(l.params_from)}))}}var uu={exec:{process:!0},shell:{process:!0,script:!0},podman:{process:!0,image:!0},http:{request:!0},"xxl-job":{handler:!0}},Rt=e=>uu[e||"exec"]??{};function Qi(e,n,o){let{process:s,script:a,image:i,request:l,handler:c}=Rt(n);return{driver:n,command:s?e.command:void 0,args:s&&!a?e.args:void 0,env:s?e.env:void 0,user:s?e.user??o:void 0,shell:void 0,script_references:void 0,http:l?{url:""}:void 0,handler:c?{app:"",name:""}:void 0,shards:e.shards?.per_executor?void 0:e.shards,container:i?{image:""}:void 0}}var zo=({handler:e,shards:n})=>n?.per_executor?"broadcast":e?.routing||"round_robin";function Zi({handler:e,shards:n},o){return o==="broadcast"?{handler:{...e,routing:void 0},shards:{...n,per_executor:!0}}:{handler:{...e,routing:o},shards:n?.per_executor?void 0:n}}function Ki({name:e,driver:n,command:o,http:s,container:a,handler:i}){return i?!e||!i.app||!i.name:!e||!(Rt(n).process&&!a?o:s?.url??a?.image??!0)}function Xi(e,n){let o=new Set(n?.tasks?.map(({command:a})=>a)),s=({driver:a,command:i})=>Rt(a).script&&i?.includes(`
`)&&!o.has(i)?i.replace(/\n?$/,`
`):i;return{...e,tasks:e.tasks?.map(a=>({...a,command:s(a)}))}}var Wo=e=>e.split(/[,，]/).map(n=>n.trim()).filter(Boolean);function Yi({operator:e="=",value:n="",values:o=[]}){if(e!=="="&&e!=="in")return;let s=e==="in"?o:[n];return s.every(a=>Wo(a)[0]===a)?s:void 0}function is(e){let n=Wo(e);return n.length===1?{operator:void 0,value:n[0],values:void 0}:{operator:"in",value:void 0,values:n}}var el=({overlap_by:e=[],schedules:n=[]},o="")=>e.includes(o)||n.some(({params:s={}})=>Object.hasOwn(s,o));function ls({add:e=[],mute:n=[]},o,s){return e.includes(s)||o.includes(s)&&!n.includes(s)&&!n.includes("all")}function tl(e=[],n,o,s,a){let i=e.find(m=>m.name===n)??{name:n},l={...i,add:gn(i.add,s,!1),mute:gn(i.mute,s,!1)};return ls(l,o,s)!==a&&l[a?"add":"mute"].push(s),(e.includes(i)?e.map(m=>m===i?l:m):[...e,l]).filter(({add:m,mute:d,after_failures:u})=>!!m?.length||!!d?.length||!!u)}function nl(e,n){let o=new Map,s="job";for(let a of e.split(`
`).slice(0,Math.max(0,n))){let i=/^ {2}(\w+) (".*" )?\{$/.exec(a)?.[1];i&&(s=`${i} ${o.get(i)??0}`,o.set(i,(o.get(i)??0)+1))}return s}var cs=/^([\s("[{]|[!-]?\w+[\s.(]|(params|tasks|secrets)\[")/,pu=e=>/^[-\w/\P{ASCII}]+(\.[-\w/\P{ASCII}]+)*$/u.test(e)&&new TextEncoder().encode(e).length<=256;function fu(e,n){let o=["{"];for(let s=n;s<e.length;s++){let a=e.charAt(s);if(o.at(-1)!=='"'){if((a==="{"||a==='"')&&o.push(a),a==="}"&&o.pop(),o.length===0)return s}else a==='"'?o.pop():a==="\\"?s++:a==="{"&&e[s-1]==="$"&&e[s-2]!=="$"&&o.push(a)}return-1}function ms(e,n,o=[]){let s="";for(let a=e;;){let i=a.search(/(?<!\$)\$\{/);if(i<0)return s+a;if(s+=a.slice(0,i),a=a.slice(i+2),n&&!cs.test(a)){s+="$${";continue}let l=fu(a,0);if(l<0)return;s+=`\${${hu(a.slice(0,l).trim(),o)}}`,a=a.slice(l+1)}}function hu(e,n){let o=n.findIndex(s=>s.source===e);return o>=0?`expr.${o}`:pu(e)?e:`expr.${n.push({source:e})-1}`}function gu(e,n,o=[]){return e.split(/((?<!\$)\$\$\{|(?<!\$)\$\{[^}]*\})/).reduceRight((s,a,i)=>{if(i%2===0)return a+s;if(a==="$${")return(n&&!cs.test(s)?"${":a)+s;let l=o[Number(/^\$\{expr\.(\d+)\}$/.exec(a)?.[1])]?.source??a.slice(2,-1);return`\${${n&&!cs.test(l)?" ":""}${l}}${s}`},"")}function ol(e,n){let{command:o,args:s,env:a,http:i,container:l,handler:c}=e,m=d=>d&&n(d,!1);return{...e,command:o&&n(o,!!Rt(e.driver).script),args:s?.map(d=>n(d,!1)),env:a&&Object.fromEntries(Object.entries(a).map(([d,u])=>[d,n(u,!1)])),http:i&&{...i,url:m(i.url),body:m(i.body)},container:l&&{...l,image:m(l.image)},handler:c&&{...c,params:m(c.params)}}}var rl=e=>({...e,tasks:e.tasks?.map(n=>ol(n,(o,s)=>gu(o,s,n.exprs)))});function sl(e){let n=e.tasks?.map(o=>{let s=[...o.exprs??[]],a=ol(o,(i,l)=>ms(i,l,s)??i);return s.length>0?{...a,exprs:s}:a});return{...e,tasks:n}}z(["off","已关闭"]);var bn=fa(0);function K({label:e,value:n,onChange:o,error:s,hint:a=s,rows:i,wide:l,type:c="text",...m}){let d=Kn(),u=s!==void 0;ue(()=>{if(u)return bn.value++,()=>{bn.value--}},[u]);let p={...m,id:d,value:n??"",spellcheck:!1,autocomplete:"off",autocapitalize:"off","aria-invalid":u,"aria-describedby":a&&`${d}-hint`,onInput:y=>o(y.currentTarget.value)};return t("div",{class:l??i?"field wide":"field",children:[t("label",{for:d,children:e}),i?t("textarea",{...p,class:"mono",rows:Math.min(20,Math.max(i,p.value.split(`
`).length))}):t("input",{...p,type:c}),a&&t("small",{id:`${d}-hint`,children:a})]})}function Ho({value:e=[],onChange:n,...o}){let[s,a]=_(e.join(", "));return t(K,{...o,value:s,onChange:l=>{a(l),n(Wo(l))}})}function ft({script:e=!1,rows:n,error:o,...s}){let a=s.value??"",i=ms(a,e)===void 0;return t(K,{...s,rows:n??(a.includes(`
`)?1:void 0),error:i?r("Close the reference with }, or write $${ for the characters themselves.\n请用 } 结束引用；如需这些字符本身，请写 $${。"):o})}function Ge({label:e,name:n,value:o,options:s,onChange:a}){let i=Object.entries(o in s?s:{...s,[o]:o});return t(le,{label:e,name:n,value:o,options:i,onChange:l=>a(l.currentTarget.value)})}function ze({label:e,checked:n=!1,onChange:o}){return t(Re,{label:e,checked:n,onChange:s=>o(s.currentTarget.checked)})}function yn({label:e,children:n}){return t("div",{class:"field wide",role:"group","aria-label":e,children:[e,t("div",{class:"checks",children:n})]})}var al=[86400,3600,60,1];function qt({label:e,name:n,value:o,placeholder:s,onChange:a}){let[{amount:i,unit:l},c]=_(()=>{let u=Le(o??"")/1e3,p=u?al.find(y=>u%y===0)??1:60;return{amount:u?String(u/p):"",unit:p}}),m=(u,p)=>{c({amount:u,unit:p}),a(Number(u)?`${(Number(u)*p).toFixed(3)}s`:void 0)},d=[r(`days
天`),r(`hours
小时`),r(`minutes
分钟`),r(`seconds
秒`)];return t("div",{class:"field",children:[e,t("div",{class:"amount",children:[t("input",{type:"number",name:n,min:0,step:"any","aria-label":e,placeholder:s,value:i,onInput:u=>m(u.currentTarget.value,l)}),t("select",{name:`${n}-unit`,"aria-label":r(`Unit of: {field}
{field}的单位`,{field:e}),value:l,onChange:u=>m(i,Number(u.currentTarget.value)),children:al.map((u,p)=>t("option",{value:u,children:d[p]},u))})]})]})}function ds({of:e}){return t(f,{children:[...new Map(e.map(({summary:n,detail:o,warning:s})=>[o||n,s]))].map(([n,o])=>t(k,{tone:o?"warn":"bad",children:t("span",{lang:"en",children:n})},n))})}function We({title:e,problems:n=[],onRemove:o,children:s}){return t("div",{class:"item",role:"group","aria-label":e,children:[s,t(ds,{of:n}),o&&t("button",{type:"button",class:"link remove","aria-label":`${r(`Remove
移除`)} ${e}`,onClick:o,children:r(`Remove
移除`)})]})}function il({spec:e,change:n,problemsOf:o}){let s=x(C("/v1/receivers",{namespace:e.namespace,per_page:1e3}),{on:["audit"]}),a={failure:r(`A run fails
运行失败`),recovered:r(`The job recovers
作业恢复`),missed:r(`A run is missed
错过运行`),late:r(`A run is late
运行延迟`),success:r(`A run succeeds
运行成功`)},i=({items:l})=>{let c=l.filter(m=>!m.spec.every);return c.length===0?t(J,{children:r(`This namespace has no receivers.
此命名空间没有接收方。`)}):c.map(({spec:{name:m,kind:d,on:u=[]}})=>{let p=e.receivers?.findIndex(y=>y.name===m)??-1;return t(We,{title:m,problems:o(`receiver ${p}`),children:t(yn,{label:r(`Notify {name} ({kind}) when:
在以下情况通知 {name}（{kind}）：`,{name:m,kind:d}),children:Object.entries(a).map(([y,g])=>t(ze,{label:g,checked:ls(e.receivers?.[p]??{},u,y),onChange:b=>n({receivers:tl(e.receivers,m,u,y,b)})},y))})},m)})};return t(P,{title:r(`Alerts
告警`),actions:t(F,{action:So(e.namespace)}),children:t(q,{of:s,children:i})})}function bu(e=""){if(/^\w+$/.test(e))return r(`Scripts read it as {variable}.
脚本中通过 {variable} 读取。`,{variable:`$ROTA_PARAM_${e.toUpperCase()}`})}function ll({spec:e,change:n,problemsOf:o}){let{params:s=[]}=e,a=()=>n({params:[...s,{name:qo("param",s),default:""}]}),i={"":r(`Text
文本`),number:r(`Number
数字`),bool:r(`True or false
布尔值`)};return t(P,{title:r(`Parameters
参数`),actions:t("button",{onClick:a,children:r(`Add a parameter
添加参数`)}),children:[s.length===0&&t(J,{children:r(`A parameter is a value that you can set when you start the job.
参数是启动作业时可以设置的值。`)}),s.map((l,c)=>{let m=u=>n({params:st(s,c,u)}),d=el(e,l.name)&&s.filter(({name:u})=>u===l.name).length===1;return t(We,{title:`${r(`Parameter
参数`)} ${c+1}`,problems:o(`param ${c}`),onRemove:d?void 0:()=>n({params:at(s,c)},!0),children:[t(K,{label:r(`Parameter name
参数名称`),name:"param",value:l.name,readOnly:d,hint:d?r(`A schedule or overlap_by uses it, so it can only be renamed as HCL.
计划或 overlap_by 使用了此参数，只能在 HCL 中重命名。`):bu(l.name),onChange:u=>m({name:u})}),t(Ge,{label:r(`Type
类型`),name:"type",value:l.type==="string"?"":l.type??"",options:i,onChange:u=>m({type:u})}),!l.required&&t(K,{label:r(`Default value
默认值`),name:"default",value:l.default,onChange:u=>m({default:u})}),t(K,{label:r(`Description
描述`),name:"param-description",wide:!0,value:l.description,onChange:u=>m({description:u})}),t(ze,{label:r(`Required
必填`),checked:l.required,onChange:u=>m({required:u,default:u?void 0:""})}),t(ze,{label:r(`Sensitive: seal and mask its value
敏感：加密并遮盖其值`),checked:l.sensitive,onChange:u=>m({sensitive:u})})]},c)})]})}var Dn="label.",cl=({id:e,of:n})=>t("datalist",{id:e,children:[...new Set(n)].sort().map(o=>t("option",{value:o},o))});function yu({rule:e,change:n}){let o=Kn(),s=x("/v1/nodes?per_page=1000").data?.items??[],a=Yi(e),[i,l]=_(a?.join(", ")),{attribute:c=""}=e,m=c.startsWith(Dn)?c.slice(Dn.length):void 0;if(!a||m===void 0&&c!=="name")return t("p",{class:"wide",children:[t("code",{children:`${c} ${e.operator??"="} ${JSON.stringify(e.values??e.value??"")}`})," ",t("span",{class:"muted",children:r(`This rule can only be edited as HCL.
此规则只能以 HCL 编辑。`)})]});let d=u=>{l(u),n(is(u))};return t(f,{children:[t(Ge,{label:r(`Choose nodes by
节点选择方式`),name:"node-attribute",value:m===void 0?"name":Dn,options:{name:r(`Name
名称`),[Dn]:r(`Label
标签`)},onChange:u=>n({attribute:u})}),m!==void 0&&t(K,{label:r(`Label key
标签的键`),name:"node-label",list:`${o}-keys`,value:m,error:m?void 0:r(`Required
必填`),onChange:u=>n({attribute:Dn+u.trim()})}),t(K,{label:m===void 0?r(`Node names
节点名称`):r(`Label values
标签的值`),name:"node-values",list:`${o}-values`,value:i,hint:r(`One or more, separated by commas.
可填写多个，用逗号分隔。`),error:a.length>0?void 0:r(`Required
必填`),onChange:d}),t(cl,{id:`${o}-keys`,of:s.flatMap(({labels:u})=>Object.keys(u??{}))}),t(cl,{id:`${o}-values`,of:s.flatMap(({name:u,labels:p})=>m===void 0?u:p?.[m]??[])})]})}function ml({spec:{constraints:e=[],workspace:n},change:o,problemsOf:s}){let a=()=>o({constraints:[...e,{attribute:"name",...is("")}]});return t(P,{title:r(`Nodes and workspace
节点与工作区`),actions:t("button",{onClick:a,children:r(`Add a node rule
添加节点规则`)}),children:[t("p",{class:"item muted",children:t("span",{class:"wide",children:e.length>0?r(`Each task runs on a node that meets all these rules.
每个任务都在满足以下全部规则的节点上运行。`):r(`Add a rule to choose nodes by name or label.
添加规则即可按名称或标签选择节点。`)})}),e.map((i,l)=>t(We,{title:`${r(`Node rule
节点规则`)} ${l+1}`,problems:s(`constraint ${l}`),onRemove:()=>o({constraints:at(e,l)}),children:t(yu,{rule:i,change:c=>o({constraints:st(e,l,c)})},e.length)},l)),t(We,{title:r(`Workspace
工作区`),children:t("div",{class:"field wide",children:[t(ze,{label:r(`Share a workspace between the tasks
任务之间共享工作区`),checked:n,onChange:i=>o({workspace:i})}),t("small",{children:r(`Each run gets an empty working directory on one node. Its tasks must run as the same user.
每次运行会在一个节点上获得一个空的工作目录，各任务必须以同一用户运行。`)})]})})]})}var wu=100;function dl(e){let n=JSON.stringify(e),[o,s]=_({of:"",text:""});te(()=>{let m=!1,d=()=>{Fn(JSON.parse(n)).then(p=>m||s({of:n,text:p}),p=>{m||(s(y=>({...y,of:n,error:Q(p)})),lo(Q(p))&&(u=setTimeout(d,en)))})},u=setTimeout(d,wu);return()=>{m=!0,clearTimeout(u)}},[n]);let{plan:a,error:i,request:l,answered:c}=Ao({name:Gr,text:o.text,variables:""},"");return o.error?{text:o.text,error:o.error,current:o.of===n}:{text:o.text,plan:a,error:i,current:o.of===n&&c===l}}function ul({spec:{namespace:e=""},reviewed:{text:n,plan:o,error:s,current:a},base:i,blocked:l,onSaved:c,onDiscard:m}){let[d,u]=_({}),p=o?.jobs[0],y=i===0&&p!==void 0&&p.action!=="create",g=l||(y?r(`A job with this name already exists. Choose another name.
已存在同名作业，请换一个名称。`):""),b=async()=>{!o||!p||(u({busy:!0}),await $o(o,[{job:p.job,version:i}]),ro(),c())},v=t(io,{class:"primary save",off:!a||!o||!jn(o)||g!==""||d.busy,denied:ke({to:"apply",namespace:e}),onClick:()=>{b().catch(w=>u({error:Q(w).message}))},children:r(`Save
保存`)});return t("div",{class:"stack review",children:[t(P,{title:r(`Planned changes
保存后的效果`),actions:v,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":r(`Planned changes
保存后的效果`),"aria-busy":!a,children:[d.error&&t(k,{tone:"bad",children:d.error}),g&&t(J,{children:g}),!g&&s&&(s.diagnostics.length>0?t(ds,{of:s.diagnostics}):t(k,{tone:"bad",children:s.message})),!g&&o&&t(Oo,{plan:o})]})}),t(P,{title:r(`Job file
作业文件`),actions:m&&t("button",{onClick:m,children:r(`Discard changes
放弃修改`)}),children:t("pre",{tabIndex:0,role:"group","aria-label":r(`Job file
作业文件`),children:n})})]})}var Vo=["MON","TUE","WED","THU","FRI","SAT","SUN"],vu=/^([0-5]?\d) ([01]?\d|2[0-3]) (\*|[12]?\d|3[01]) \* (\*|(?:(?:MON|TUE|WED|THU|FRI|SAT|SUN),?)+)$/;function pl({cron:e="",every:n,at:o}){let[s,a="0",i="9",l="*",c="*"]=vu.exec(e)??[],m={time:`${i.padStart(2,"0")}:${a.padStart(2,"0")}`,days:c==="*"?Vo.slice(0,5):c.split(","),day:l==="*"?"1":l};return n||o?{...m,repeat:n?"interval":"at"}:!s||l!=="*"&&c!=="*"?{...m,repeat:"cron"}:{...m,repeat:c!=="*"?"weekly":l!=="*"?"monthly":"daily"}}function fl(e,{time:n,days:o,day:s}){let[a=0,i=0]=n.split(":").map(Number),l=e==="monthly"?s:"*",c=e==="weekly"?Vo.filter(m=>o.includes(m)).join():"*";return n&&l&&c?`${i} ${a} ${l} * ${c}`:""}var ku=["UTC",...Intl.supportedValuesOf("timeZone")],us=()=>({cron:"0 9 * * *",timezone:""}),ps=Intl.DateTimeFormat().resolvedOptions().timeZone;function gl({timezone:e,namespace:n=""}){let{data:o,error:s}=x(C("/v1/defaults",{per_page:1e3})),a=o?.items.find(i=>i.namespace===(n||"default"));return{zone:e??a?.timezone,unknown:o?"":s?.message??r(`Loading…
加载中…`)}}var hl=e=>[e.only_on,e.blackout,e.jitter,e.not_before,e.not_after,e.day_match].some(Boolean);function xu({spec:e,schedule:n,zone:o}){let{cron:s}=n,a={expr:s,tz:o,n:3,lang:se.value,job:e.name,namespace:e.namespace},{data:i}=x(s?C("/v1/cron",a):null);return t("p",{class:"wide upcoming",role:"status",children:[i&&t("strong",{children:`${i.words} (${i.timezone})`}),hl(n)&&r(`A calendar or other settings of this schedule change its times. The plan lists them.
此计划的日历或其他设置会改变触发时间，实际时间见变更预览。`),!hl(n)&&i?.times.map(({time:l})=>t("span",{class:"ticking",children:qa(Date.parse(l),Yt(i.timezone))},l))]})}function Tu({schedule:e,zone:n,change:o}){let[{repeat:s,...a},i]=_(()=>pl(e)),l=(m,d=s)=>{i({...a,...m,repeat:d});let u=d==="cron"?e.cron??"":fl(d,{...a,...m}),p={at:void 0,every:void 0,from:void 0,cron:void 0};o(d==="interval"?{...p,every:"1h",day_match:void 0}:{...p,cron:u})},c={daily:r(`Every day
每天`),weekly:r(`Every week
每周`),monthly:r(`Every month
每月`),interval:r(`At an interval
按固定间隔`),cron:r(`Cron expression
Cron 表达式`),...s==="at"&&{at:r(`At fixed times
在指定时间`)}};return t(f,{children:[t(Ge,{label:r(`Repeat
重复`),name:"repeat",value:s,options:c,onChange:m=>l({},m)}),s==="monthly"&&t(K,{label:r(`Day of the month
每月几号`),name:"day",type:"number",value:a.day,onChange:m=>l({day:m})}),["daily","weekly","monthly"].includes(s)&&t(K,{label:r(`Time of day
时间`),name:"time",type:"time",value:a.time,onChange:m=>l({time:m})}),s==="interval"&&t(qt,{label:r(`Interval
间隔`),name:"every",value:e.every,onChange:m=>o({every:m})}),s==="cron"&&t(K,{label:r(`Expression
表达式`),name:"cron",placeholder:"*/15 9-17 * * MON-FRI",value:e.cron,onChange:m=>o({cron:m})}),t(K,{label:r(`Time zone
时区`),name:"timezone",list:"zones",placeholder:n,value:e.timezone,onChange:m=>o({timezone:m})}),s==="weekly"&&t(yn,{label:r(`Days of the week
星期`),children:Vo.map((m,d)=>t(ze,{label:Et(`2024-01-0${d+1}`,{weekday:"short"}),checked:a.days.includes(m),onChange:u=>l({days:gn(a.days,m,u)})},m))})]})}function bl({spec:e,change:n,problemsOf:o,inherited:s}){let a=({timezone:c})=>c?.length?c:s??(c===""?ps:"UTC"),{schedules:i=[]}=e,l=t("button",{onClick:()=>n({schedules:[...i,us()]}),children:r(`Add a schedule
添加计划`)});return t(P,{title:r(`Schedule
计划`),actions:l,children:[i.length===0&&t(J,{children:r(`The job has no schedule.
此作业没有计划。`)}),i.map((c,m)=>t(We,{title:`${r(`Schedule
计划`)} ${m+1}`,problems:o(`schedule ${m}`),onRemove:()=>n({schedules:at(i,m)},!0),children:[t(Tu,{schedule:c,zone:a(c),change:d=>n({schedules:st(i,m,d)})}),c.params&&t("div",{class:"wide",children:[r(`Parameters
参数`)," ",t(ct,{of:c.params})]}),c.cron&&t(xu,{spec:e,schedule:c,zone:a(c)})]},m)),t("datalist",{id:"zones",children:ku.map(c=>t("option",{value:c},c))})]})}var fs=()=>({round_robin:r(`Round robin
轮询`),failover:r(`Failover
故障转移`),least_busy:r(`Least busy
最空闲`),consistent_hash:r(`Consistent hash
一致性哈希`),broadcast:r(`Broadcast
分片广播`)});function yl({job:{namespace:e,spec:n}}){let o=n?.tasks.flatMap(s=>s.handler?{...s.handler,task:s.name,routing:zo(s)}:[]);return o?.length?t(I,{label:r(`Handler
处理器`),rows:o,columns:[{title:r(`Task
任务`),show:"minor",cell:({task:s})=>t(E,{text:s})},{title:r(`Handler
处理器`),cell:({name:s})=>t(E,{text:s})},{title:r(`App
应用`),cell:({app:s})=>t(Bo,{namespace:e,name:s})},{title:r(`Parameters
参数`),cell:({params:s})=>s?t("code",{title:s,children:s}):t(ye,{})},{title:r(`Routing
路由策略`),width:150,cell:({routing:s})=>fs()[s]??s}],keyOf:({task:s})=>s,empty:""}):null}var wl=/^[\p{L}\p{N}][\p{L}\p{M}\p{N}._-]*$/u;function _u([e,n],o){let s=/^\$\{secrets\.([^}]+)\}$/.exec(n)?.[1];return{name:e,value:s??n,secret:s!==void 0,key:o}}function vl({task:e,change:n}){let[o,s]=_(()=>Object.entries(e.env??{}).map(_u)),a=l=>{s(l);let c=l.filter(({name:m,value:d,secret:u})=>m&&(!u||wl.test(d)));n({env:Object.fromEntries(c.map(({name:m,value:d,secret:u})=>[m,u?`\${secrets.${d}}`:d]))})},i=()=>s([...o,{name:"",value:"",secret:!1,key:(o.at(-1)?.key??0)+1}]);return t(f,{children:[o.map(({name:l,value:c,secret:m,key:d},u)=>{let p=v=>a(st(o,u,v)),y=m?K:ft,g=l?o.slice(0,u).some(v=>v.name===l):c!=="",b=m&&l!==""&&!wl.test(c);return t("div",{class:"wide row",children:[t(K,{label:r(`Variable
变量`),name:"env",value:l,error:g?r(`Each variable needs its own name.
变量名称不能为空或重复。`):void 0,onChange:v=>p({name:v})}),t(y,{label:m?r(`Name of the secret
机密名称`):r(`Value
值`),name:"env-value",value:c,error:b?r(`Enter the name of a secret.
请输入机密的名称。`):void 0,onChange:v=>p({value:v})}),t(ze,{label:r(`From a secret
取自机密`),checked:m,onChange:v=>p({secret:v})}),t("button",{class:"link",onClick:()=>a(at(o,u)),children:r(`Remove
移除`)})]},d)}),t("p",{class:"wide",children:t("button",{class:"link",onClick:i,children:r(`Add an environment variable
添加环境变量`)})})]})}var xl=()=>Qe.value?.as?.[0],hs=e=>({name:e,driver:"shell",user:xl()}),Uo=({driver:e})=>Rt(e).process;function Cu({task:{args:e=[]},change:n}){return t(f,{children:[e.map((o,s)=>t("div",{class:"wide row",children:[t(ft,{label:r(`Argument {n}
命令行参数 {n}`,{n:s+1}),name:"arg",value:o,onChange:a=>n({args:e.with(s,a)})}),t("button",{class:"link",onClick:()=>n({args:at(e,s)},!0),children:r(`Remove
移除`)})]},s)),t("p",{class:"wide",children:t("button",{class:"link",onClick:()=>n({args:[...e,""]}),children:r(`Add an argument
添加命令行参数`)})})]})}function Su({task:e,change:n}){let{handler:o,shards:s}=e,a=l=>n({handler:{...o,...l}}),i=fs();return s&&!s.per_executor&&delete i.broadcast,t(f,{children:[t(K,{label:r(`App
应用`),name:"app",value:o?.app,onChange:l=>a({app:l})}),t(K,{label:r(`Handler
处理器`),name:"handler",value:o?.name,onChange:l=>a({name:l})}),t(Ge,{label:r(`Routing
路由策略`),name:"routing",value:zo(e),options:i,onChange:l=>n(Zi(e,l))}),t(ft,{label:r(`Parameters
参数`),name:"params",rows:2,value:o?.params,onChange:l=>a({params:l})})]})}var kl=["bash -euo pipefail","#! line"];function Ru({task:e,change:n}){return t(f,{children:[t(K,{label:r(`Shell
解释器`),name:"shell",placeholder:kl[0],value:kl.includes(e.shell??"")?"":e.shell,onChange:o=>n({shell:o||void 0})}),t(ft,{script:!0,label:r(`Script
脚本`),name:"command",rows:3,value:e.command,onChange:o=>n({command:o,script_references:void 0})})]})}function Pu({task:e,change:n}){let{http:o,container:s}=e,a={name:"command",value:e.command,onChange:i=>n({command:i})};if(o){let i=Object.fromEntries(["POST","PUT","PATCH","DELETE","GET"].map(l=>[l,l]));return t(f,{children:[t(Ge,{label:r(`Method
请求方法`),name:"method",value:o.method??"",options:{"":r(`Default
默认`),...i},onChange:l=>n({http:{...o,method:l}})}),t(ft,{label:"URL",name:"url",wide:!0,value:o.url,onChange:l=>n({http:{...o,url:l}})}),t(ft,{label:r(`Request body
请求体`),name:"body",rows:2,value:o.body,onChange:l=>n({http:{...o,body:l}})}),t(K,{label:r(`Expected response
预期响应`),name:"expected-body",wide:!0,rows:o.expected_body?.includes(`
`)?1:void 0,hint:r(`Optional. A regular expression that must match a part of the response's body.
可选。响应正文中必须有内容匹配此正则表达式。`),value:o.expected_body,onChange:l=>n({http:{...o,expected_body:l||void 0}})})]})}return e.handler?t(Su,{task:e,change:n}):Rt(e.driver).script?t(Ru,{task:e,change:n}):Uo(e)?t(f,{children:[s&&t(ft,{label:r(`Image
镜像`),name:"image",wide:!0,value:s.image,onChange:i=>n({container:{...s,image:i}})}),t(ft,{...a,label:r(`Program
程序`),wide:!0}),t(Cu,{task:e,change:n})]}):t("p",{class:"wide muted",children:r(`The settings of this type of task can only be edited as HCL.
此类任务的设置只能以 HCL 编辑。`)})}function Au({task:e,change:n}){let{retry:o}=e,s=a=>n({retry:a?{...o,attempts:Math.trunc(Number(a))}:void 0});return t(f,{children:[t(qt,{label:r(`Timeout
超时`),name:"timeout",value:e.timeout,onChange:a=>n({timeout:a})}),t(K,{label:r(`Attempts, including the first
尝试次数（含首次）`),name:"attempts",type:"number",value:o?.attempts?.toString(),onChange:s}),(o?.attempts??0)>1&&t(qt,{label:r(`Wait before the first retry
首次重试前等待`),name:"backoff",value:o?.backoff,onChange:a=>n({retry:{...o,backoff:a}})})]})}function Lu({spec:e,change:n,at:o}){let[s,a]=_(e.tasks?.[o]?.name??""),i=u=>u!==""&&!e.tasks?.some((p,y)=>y!==o&&p.name===u),l=u=>{a(u),i(u)&&n(as(e,o,u))},[c]=_(Ui(e,s)),m=s===e.tasks?.[o]?.name?void 0:r(`Each task needs its own name.
任务名称不能为空或重复。`),d=c?r(`Its output is used, so it can only be renamed as HCL.
它的输出被引用，因此只能以 HCL 重命名。`):m;return t(K,{label:r(`Task name
任务名称`),name:"task",value:s,readOnly:c,hint:d,error:m,onChange:l})}var Nu=["${params.NAME}","${run.id}","${shard.index}","${tasks.NAME.output}",'${secret("NAME")}'],Ou=()=>t("p",{class:"references muted",children:[r(`Commands, arguments, URLs and values can contain references, as in HCL:
命令、参数、URL 和值中可以使用引用，写法与 HCL 相同：`)," ",t("code",{children:Nu.join(" ")}),t("br",{}),r("Write $${ for a literal ${. In a script, shell variables such as $HOME need no escape, even with braces.\n如需字面的 ${，请写 $${。在脚本中，$HOME 等 shell 变量即使带花括号也无需转义。")]});function Tl({spec:e,change:n,problemsOf:o}){let{tasks:s=[]}=e,a=()=>{let l=s.slice(-1).map(({name:c=""})=>c);n({tasks:[...s,{...hs(qo("task",s)),depends_on:l}]})},i={shell:r(`Shell script
Shell 脚本`),exec:r(`Program
程序`),http:r(`HTTP request
HTTP 请求`),podman:r(`Container
容器`),"xxl-job":r(`XXL-JOB handler
XXL-JOB 处理器`)};return t(P,{title:r(`Tasks
任务`),actions:t("button",{onClick:a,children:r(`Add a task
添加任务`)}),children:[t(Ou,{}),s.map((l,c)=>{let m=(p,y)=>n({tasks:st(s,c,p)},y),d=s.length>1?()=>n(as(e,c),!0):void 0,u=l.driver||"exec";return t(We,{title:`${r(`Task
任务`)} ${c+1}`,problems:o(`task ${c}`),onRemove:d,children:[t(Lu,{spec:e,change:n,at:c}),t(Ge,{label:r(`Type
类型`),name:"driver",value:u,options:u in i?i:{},onChange:p=>m(Qi(l,p,xl()))}),Uo(l)&&t(K,{label:r(`Run as user
运行用户`),name:"user",value:l.user,onChange:p=>m({user:p})}),t(Pu,{task:l,change:m},u),u==="approval"&&t(f,{children:[t(Ho,{label:r(`Approvers
审批人`),name:"approvers",wide:!0,placeholder:"group:release-managers, oidc:ada@example.com",hint:r(`Separated by commas. Leave empty to let every operator decide.
用逗号分隔。留空则任何操作员都可以决定。`),value:l.approvers,onChange:p=>m({approvers:p})}),t(ze,{label:r(`Whoever requested the run cannot approve it.
请求此运行的人不能批准它。`),checked:l.exclude_starter,onChange:p=>m({exclude_starter:p})})]}),Uo(l)&&t(vl,{task:l,change:m}),s.length>1&&t(yn,{label:r(`Starts after
在这些任务之后启动`),children:s.map(({name:p=""},y)=>y!==c&&t(ze,{label:p,checked:l.depends_on?.includes(p),onChange:g=>m({depends_on:gn(l.depends_on,p,g)})},y))}),(Uo(l)||(l.http??l.handler))&&t(Au,{task:l,change:m})]},c)})]})}var $u=50,ju=({tasks:e=[]})=>e.length<=$u&&e.every(({shards:n})=>n?.range?.every(Number.isSafeInteger)??!0);function Fu({spec:e,change:n,problemsOf:o,isNew:s}){let a={"":r(`Default: skip a scheduled run
默认：跳过计划的运行`),forbid:r(`Skip the new run
跳过新的运行`),queue:r(`Start the new run afterwards
等它结束后再运行`),replace:r(`Stop the earlier run
停止上次运行`),allow:r(`Run both
同时运行`)},i={rows:e.description?.includes(`
`)?1:void 0,value:e.description};return t(P,{title:r(`Job
作业`),children:t(We,{title:r(`Job
作业`),problems:o("job"),children:[t(K,{label:r(`Name
名称`),name:"name",readOnly:!s,value:e.name,onChange:l=>n({name:l})}),t(K,{label:r(`Namespace
命名空间`),name:"namespace",readOnly:!s,value:e.namespace,onChange:l=>n({namespace:l})}),t(K,{...i,label:r(`Description
描述`),name:"description",wide:!0,onChange:l=>n({description:l})}),t(Ge,{label:r(`If a run is still active
上次运行尚未结束时`),name:"overlap",value:e.overlap??"",options:a,onChange:l=>n({overlap:l})}),t(qt,{label:r(`Timeout of a whole run
整次运行的超时`),name:"run-timeout",value:e.timeout,onChange:l=>n({timeout:l})}),t(Ho,{label:r(`Shared with namespaces
共享给命名空间`),name:"shared_with",hint:r(`Their jobs may follow this job or wait for it.
这些命名空间的作业可以跟随或等待此作业。`),value:e.shared_with,onChange:l=>n({shared_with:l})})]})})}var _l=({after:e=[],schedules:n=[]})=>e.length>(n.length>0?0:1);function Eu({spec:e,change:n,inherited:o}){if(!e.after?.length)return null;let s={"":_l(e)?r(`Choose one
请选择`):r(`Default: after every success
默认：每次成功之后`),same_day:r(`Once for each day on which all have succeeded
同一天全部成功后运行一次`),all:r(`When each has succeeded since the last run
自上次运行以来全部成功后`),any:r(`After every success
每次成功之后`)},a=i=>n({after_when:i||void 0,after_timezone:void 0});return t(P,{title:`${r(`Runs after
上游作业`)} ${e.after.join(", ")}`,children:t(We,{title:r(`Runs after
上游作业`),problems:[],children:[t(Ge,{label:r(`Start a run
启动条件`),name:"after_when",value:e.after_when??"",options:s,onChange:a}),t(K,{label:r(`Time zone
时区`),name:"job-timezone",list:"zones",placeholder:o??(e.schedules?.length?void 0:r(`Inherited from the upstream run
继承自上游运行`)),value:e.timezone,onChange:i=>n({timezone:i||void 0})})]})})}function Du({job:e,original:n,reload:o,changed:s}){let a=Ro(e),[i,l]=_(()=>Xn("sessionStorage",a)),[c,m]=_(0);ue(()=>Ot("sessionStorage",a,i),[a,i]);let{spec:d,base:u}=i??n,{zone:p,unknown:y}=gl(d),g=sl(Gi(Xi(d,n.spec),p,ps));pa(s,()=>i&&{spec:g,base:u});let b=dl(g),v=jo(e),[w]=v,$=w!==void 0&&(w.version>u||!!w.deleted_at),Y=!d.name||(d.tasks?.some(Ki)??!0),re=b.current&&!Y?b.error?.diagnostics??[]:[],ee={spec:d,change:(Lt,Me)=>{if(Me&&bn.value>0){Ke(r(`Correct the marked fields.
请更正标出的字段。`));return}l((Vt=n)=>({...Vt,spec:{...Vt.spec,...Lt}})),Me&&m(c+1)},problemsOf:Lt=>re.filter(({line:Me})=>Me>0&&nl(b.text,Me)===Lt)},Ce=()=>{Ot("sessionStorage",a,void 0),o()},it=()=>{Ot("sessionStorage",a,void 0),Ke(r(`Saved.
已保存。`)),W(Fe(T(b.plan?.jobs[0]?.job??{namespace:"",name:""})))},Ht=$?r(`The job was changed or deleted after you opened it, so this form cannot be saved.
打开表单后，此作业已被修改或删除，因此无法保存。`):"",He=_l(d)&&!d.after_when?r(`Choose which successes of the upstream jobs start a run.
请选择上游作业的哪些成功会启动运行。`):"",Rn=bn.value>0?r(`Correct the marked fields.
请更正标出的字段。`):"";return t(f,{children:[t(Fo,{versions:v,form:!0}),$&&t(k,{tone:"bad",children:[Ht," ",t("button",{class:"link",onClick:Ce,children:r(`Discard my changes and reload
放弃我的更改并重新加载`)})]}),t("div",{class:"columns uneven job-form",children:[t("div",{class:"stack",children:[t(Fu,{...ee,isNew:u===0}),t(Eu,{...ee,inherited:p}),t(bl,{...ee,inherited:p}),t(Tl,{...ee}),t(ml,{...ee}),t(ll,{...ee}),t(il,{...ee})]},c),t(ul,{spec:d,reviewed:b,base:u,blocked:Ht||Rn||He||y||(Y?r(`Enter a name for the job, and the work of each task.
请填写作业名称和每个任务要执行的内容。`):""),onSaved:it,onDiscard:i&&Ce})]})]})}function Iu(e){let{job:n}=e,[o,s]=_({});return te(()=>{if(!n){s({data:{base:0,spec:{namespace:Xt(),schedules:[us()],tasks:[hs("main")]}}});return}Qr(n).then(({spec:a={},version:i})=>s({data:{spec:rl(a),base:i}}),a=>s({error:Q(a)}))},[n]),t(q,{of:o,children:a=>ju(a.spec)?t(Du,{...e,original:a}):t(k,{tone:"info",children:r(`This job is too large for the form. Edit it as HCL.
此作业太大，无法使用表单。请以 HCL 编辑。`)})})}function Mu({job:e,changed:n}){let o=C("/ui/apply",{job:e});return t("a",{class:"button",href:o,onClick:a=>{if(!n.current)return;if(a.preventDefault(),bn.value>0){Ke(r(`Correct the marked fields.
请更正标出的字段。`));return}let{spec:i,base:l}=n.current;Fn(i).then(c=>{n.current&&(vi({text:c,base:l||void 0}),W(o))},c=>Ke(Q(c).message))},children:r(`Edit as HCL
以 HCL 编辑`)})}function Ju(){let e=h("job"),[n,o]=_(0),s=H(void 0);return t(j,{title:e?r(`Edit {job}
编辑 {job}`,{job:V(e)}):r(`New job
新建作业`),actions:t(Mu,{job:e,changed:s}),children:St.value?t(Iu,{job:e,changed:s,reload:()=>o(n+1)},[St.value,e,n].join()):t(_e,{})})}function Cl(e,n){return e.length>0&&t("span",{class:"spaced",children:[...new Set(e)].map(o=>t("a",{href:n(o),children:o},o))})}function Sl({namespace:e,spec:n}){let o=n?.schedules?.flatMap(({only_on:a})=>a?.replace(/\.\w+$/,"")??[])??[],s=n?.tasks.flatMap(({pools:a=[]})=>a.map(({name:i})=>i))??[];return[[r(`Calendars
日历`),Cl(o,a=>Zt(T({namespace:e,name:a})))],[r(`Pools
资源池`),Cl(s,Qt)]]}var Al=Nm(Pl(),1);var qu=/[\x00-\x08\x0a-\x1f]/g,Go=e=>e.replace(qu,n=>String.fromCharCode(9216+n.charCodeAt(0))),zu=e=>/^ansi-(?:bright-)?(red|green|yellow|blue|magenta|cyan)$/.exec(e??"")?.[1];function At({text:e}){return e.includes("\x1B[")?t(f,{children:Al.default.ansiToJson(e,{use_classes:!0,remove_empty:!0}).map(({content:n,fg:o,decorations:s},a)=>t("span",{"data-colour":zu(o),class:s.includes("bold")?"bold":void 0,children:Go(n)},a))}):t(f,{children:Go(e)})}var Wu=/[^\r]{1,1000}/gu;function Ll(e){return e.streams.map(n=>({...n,lines:e.lines.filter(({stream:o})=>o===n.stream)}))}function Hu(e){let n=[],o,s=({stream:a,offset:i,time:l,text:c})=>{let m=Math.max(Date.parse(l??"")||0,n.at(-1)?.time??0),d=c.replace(/\r?\n$/,"");(d.length<=1e3&&!d.includes("\r")?[d]:d.match(Wu)??[""]).forEach((p,y)=>n.push({stream:a,offset:i,piece:y,time:m,text:p}))};for(let a of e.flatMap(i=>i.lines))o=o?{...o,text:o.text+a.text}:a,a.text.endsWith(`
`)&&(s(o),o=void 0);return o&&s(o),n}function Vu(e,{offset:n,first:o,next:s,size:a},i){let l=!i.at(-1)?.lines.at(-1)?.text.endsWith(`
`),c=n>o&&e[1]?.piece===0?1:0,m=s<a&&l&&e.at(-1)?.piece===0?e.length-1:e.length;return c<m?e.slice(c,m):e}var Qo=class{streams=new Map;sizes=new Map;rows=[];endsFirst={};reset(n){this.streams.clear(),this.sizes.clear(),this.append(n)}append(n){let o=this.streams.size===0;for(let s of Ll(n)){let a=this.streams.get(s.stream)??[],i=a.at(-1)?.next===s.offset;this.sizes.set(s.stream,s.size),!(i&&s.lines.length===0)&&(this.streams.set(s.stream,Nl(i?[...a,s]:[s],"oldest")),o=!0)}o&&this.merge()}prepend(n,o){let s=this.streams.get(n)??[],a=o.flatMap(Ll),[i]=s;i&&a.at(-1)?.next===i.offset?this.streams.set(n,Nl([...a,...s],"newest")):i&&(i.first=i.offset),this.merge()}merge(){let n=this.ranges.map(d=>{let u=this.streams.get(d.stream)??[];return{...d,rows:Vu(Hu(u),d,u)}}),o=n.filter(({offset:d,first:u})=>d>u).map(({stream:d,rows:u})=>({stream:d,time:u[0]?.time??0})),s=n.filter(({next:d,size:u})=>d<u).map(({stream:d,rows:u})=>({stream:d,time:u.at(-1)?.time??1/0})),[a]=o.sort((d,u)=>u.time-d.time),[i]=s.sort((d,u)=>d.time-u.time);this.endsFirst={above:a?.stream,below:i?.stream};let[l,c]=[a?.time??0,i?.time??1/0],m=({time:d})=>l>c||d>=l&&d<=c;this.rows=n.flatMap(({rows:d})=>d.filter(m)).sort((d,u)=>d.time-u.time)}get ranges(){return[...this.streams].map(([n,o])=>({stream:n,offset:o[0]?.offset??0,next:o.at(-1)?.next??0,first:o.reduce((s,a)=>Math.max(s,a.first),0),size:this.sizes.get(n)??0}))}get extent(){let n=o=>this.ranges.reduce((s,a)=>s+Math.max(o(a),0),0);return{before:n(o=>o.offset-o.first),behind:n(o=>o.size-o.next),size:n(o=>o.size)}}};function Nl(e,n){let o=()=>(e.at(-1)?.next??0)-(e[0]?.offset??0),s=()=>e.reduce((a,i)=>a+i.lines.length,0);for(;e.length>1&&(o()>1048576||s()>2e4);)e.splice(n==="oldest"?0:-1,1);return e}var Uu=32768,bs=65536,Gu=8192,Qu=4*bs,In=({run:e,...n},o={})=>fe(e,"/logs",{...n,...o}),Zo=class{constructor(n){this.ref=n}ref;buffer=new Qo;missing="";tailOnly=!1;async read(n){let o=await to(In(this.ref,{format:"lines",limit:bs,...n}));return this.missing=o.headers.get("X-Rota-Log-Missing")??"",this.tailOnly=o.headers.get("X-Rota-Log-Source")==="tail",await o.json()}async toEnd(){this.buffer.reset(await this.read({tail:Uu}))}async toStart(){this.buffer.reset(await this.read({offset:0}))}async toLine({stream:n,offset:o,time:s}){let a=n==="both"?{offset:0}:{[`${n}_offset`]:Math.max(o-Gu,0),since:s??void 0};this.buffer.reset(await this.read(a))}async newer(n){if(this.tailOnly||n&&this.buffer.extent.behind>Qu)return this.toEnd();let o=Object.fromEntries(this.buffer.ranges.map(({stream:i,next:l})=>[`${i}_offset`,l])),s=this.buffer.ranges.every(({next:i,size:l})=>i<l),a=await this.read({...o,stream:s&&!n?this.buffer.endsFirst.below:void 0});if(a.streams[0]?.stream==="both")return this.toEnd();this.buffer.append(a)}async older(){let n=this.buffer.ranges.find(({stream:l})=>l===this.buffer.endsFirst.above);if(!n)return;let{stream:o,offset:s,first:a}=n,i=[];for(let l=Math.max(a,s-bs);l<s;){let c=await this.read({stream:o,offset:l,limit:s-l});if(this.tailOnly)return this.toEnd();if(i.push(c),l=Math.max(c.streams[0]?.next??s,l+1),c.lines.length===0)break}this.buffer.prepend(o,i)}};var Zu=e=>e.replace(/[\\^$.*+?()[\]{}|]/g,"\\$&"),Ko=({text:e,regexp:n})=>n?e:Zu(e);function Xo({grep:e,ignore_case:n}){if(!/[*+?{(]/.test(e.replace(/\\./g,"")))try{return new RegExp(e,n?"iu":"u")}catch{return}}async function Yo(e,n,o,s,a){let i=async(u={})=>{let p=await to(In(e,{...n,...u}),{signal:s});return{...await p.json(),missing:p.headers.get("X-Rota-Log-Missing")??""}},l=a??await i(),c=[...l.lines],m=new Map(l.streams.map(({stream:u,size:p})=>[u,p])),d=({stream:u,next:p,size:y})=>u!=="both"&&p<Math.min(m.get(u)??0,y);for(;c.length<=o&&l.streams.some(d);){if(l=await i(Object.fromEntries(l.streams.map(({stream:u,next:p})=>[`${u}_offset`,p]))),l.streams[0]?.stream==="both")return{lines:c,limited:!1,missing:r(`The node became unreachable during the search.
节点在搜索期间变得无法访问。`)};c.push(...l.lines)}return{lines:c.slice(0,o),limited:c.length>o,missing:l.missing??""}}function Ol(e,n){let o=e.replace(/\x1b\[[0-9;]*m/g,"").replace(/\r?\n$/,""),s=n?.exec(o);if(!s)return[o.slice(0,1e3),"",""];let a=s.index+s[0].length;return[s.index>60?`…${o.slice(s.index-40,s.index)}`:o.slice(0,s.index),s[0],o.slice(a,a+1e3)]}function er({line:e,pattern:n}){let[o,s,a]=Ol(e,n);return t("bdi",{children:[t(At,{text:o}),s&&t("mark",{children:t(At,{text:s})}),t(At,{text:a})]})}var ys=({stream:e,offset:n,time:o})=>`${e},${n},${o??""}`;function $l(e){let[,n,o,s=""]=/^(stdout|stderr|both),(\d{1,15}),(.*)$/.exec(e)??[];if(n)return{stream:n,offset:Number(o),time:Date.parse(s)?s:null}}var tr=(e,n)=>e.stream===n?.stream&&e.offset===n.offset,jl=(e,n)=>e.findLastIndex(o=>tr(o,n)&&o.piece===n.piece&&(o.start??0)<=(n.start??0));function Fl(e,{stream:n,offset:o},s=""){let a=e.findLastIndex(d=>d.stream===n&&d.offset<=o),i=e[a];if(!i)return-1;let l=Math.min(Math.floor((o-i.offset)/1e3),i.piece),c=e.findIndex(d=>tr(d,i)&&d.piece===l),m=e.slice(c,a+1).findIndex(d=>d.text.toLowerCase().includes(s.toLowerCase()));return c+Math.max(m,0)}var wn=20,Mn=1e4,nr=5e3,Xu=20,Yu=500,or=class{constructor(n){this.request=n}request;result={state:"searching",hits:[],runs:0,searchedRuns:0,searchedAttempts:0,gaps:[],gapCount:0,truncated:0};abort=new AbortController;stop(){this.end("stopped")}end(n,o=""){this.result.state==="searching"&&([this.result.state,this.result.error]=[n,o],this.abort.abort())}async run(){try{let n=await this.listRuns();this.result.runs=n.length;for(let o of n)await this.searchRun(o),this.result.searchedRuns++;this.end("done")}catch(n){this.end("failed",Q(n).message)}}async listRuns(){let{namespace:n,name:o}=be(this.request.job),{runs:s}=this.request,a=O(this.request.since),i=[],l;do{let c=C("/v1/runs",{namespace:n,job:o,per_page:Math.min(s+wn,Yu),page_token:l}),{items:m,next_page_token:d,incomplete:u}=await An(c,this.abort.signal),p=m.filter(g=>g.started_at&&(!g.ended_at||O(g.ended_at)>=a));i.push(...p.map(({id:g,started_at:b})=>({id:g,started_at:b})));let y=m.at(-1);l=y?.archived&&O(y.ended_at)<a?void 0:d,this.result.hasOlderRuns=i.length>s,this.result.incomplete=!this.result.hasOlderRuns&&O(u?.complete_from)>a?u:void 0}while(l&&!this.result.hasOlderRuns);return i.slice(0,s)}get query(){let{grep:n,ignore_case:o,stream:s,since:a}=this.request;return{grep:n,ignore_case:o,stream:s,since:a}}async searchRun(n){let{result:o,abort:s}=this,a;do{let i=fe(n.id,"/matches",{...this.query,task:this.request.task,page_token:a}),l=await An(i,s.signal).catch(c=>{if(Q(c).status!==404)throw c});if(!l)return;o.calledRun??=l.called_run_id,o.truncated+=l.truncated??0,o.searchedAttempts+=l.searched-l.attempts.length;for(let c of l.attempts)await this.finishAttempt(n,c);a=l.next_page_token}while(a)}async finishAttempt(n,o){let{task:s,shard:a,attempt:i}=o,l={run:n,task:s,shard:a,attempt:i,name:o.sharded||o.name?`${s}/${o.name??a}`:s},{lines:c,missing:m}=await Yo({run:n.id,task:s,shard:a,attempt:i},this.query,nr+1,this.abort.signal,o).catch(d=>({lines:o.lines,missing:Q(d).message}));this.abort.signal.throwIfAborted(),this.record(l,c,m),this.abort.signal.throwIfAborted()}record(n,o,s){let{result:a}=this;a.searchedAttempts++,s&&a.gapCount++,s&&a.gaps.length<Xu&&(a.gaps=[...a.gaps,{source:n,why:s}]);let i=nr-a.hits.length;o.length>0&&(a.hits=[...a.hits,...o.slice(0,i).map(l=>({source:n,line:l}))]),o.length>i&&this.end("limited")}};z(["off","已关闭"]);var Dl=["-1h","-24h","-7d","-30d"],El=["grep","regexp","ignore_case","task","stream","since","runs"];function ws({name:e,label:n,all:o,values:s,textOf:a=String}){return t("select",{name:e,"aria-label":n,children:[t("option",{value:"",children:o}),[...new Set([...s,h(e)])].filter(Boolean).map(i=>t("option",{value:i,selected:i===h(e),children:a(i)},i))]})}var ep=e=>Dl.includes(e)?r(`Last {duration}
最近{duration}`,{duration:G(Le(e))}):e;function Il({job:e,onRepeat:n}){let o=a=>{a.preventDefault();let i=new FormData(a.currentTarget),l=Object.fromEntries(El.map(c=>[c,i.get(c)??""]));El.every(c=>l[c]===h(c))?n():W(N(l))},s=e?.spec?.tasks.map(({name:a})=>a)??[];return t("form",{class:"filters log-search",role:"search",onSubmit:o,children:[t("input",{type:"search",name:"grep","data-key":"/",required:!0,"aria-label":r(`Search the output
搜索输出`),placeholder:r(`Search the output
搜索输出`),spellcheck:!1,autocomplete:"off",defaultValue:h("grep")}),t("label",{class:"check",children:[t("input",{type:"checkbox",name:"ignore_case",value:"true",defaultChecked:h("ignore_case")==="true"}),r(`Ignore case
忽略大小写`)]}),t("label",{class:"check",children:[t("input",{type:"checkbox",name:"regexp",value:"true",defaultChecked:h("regexp")==="true"}),r(`Regular expression
正则表达式`)]}),t(ws,{name:"task",label:r(`Task
任务`),all:r(`All tasks
全部任务`),values:s}),t(ws,{name:"stream",label:r(`Stream
输出流`),all:r(`Both streams
两个输出流`),values:["stdout","stderr"]}),t(ws,{name:"since",label:r(`Period
时间范围`),all:r(`Any time
不限时间`),values:Dl,textOf:ep}),t("label",{class:"check",title:r(`By default, the newest {n} runs are searched, or all runs of the period.
默认搜索最近 {n} 次运行，或所选时间范围内的所有运行。`,{n:wn}),children:[r(`Newest runs
最近运行次数`),t("input",{type:"number",name:"runs",min:1,max:Mn,defaultValue:h("runs")})]}),t("button",{type:"submit",class:"primary",children:r(`Search
搜索`)})]})}var tp=200;function np(e){let n=Math.min(xe("runs"),Mn)||(h("since")?Mn:wn),o=Ko({text:h("grep"),regexp:h("regexp")==="true"}),[s,a,i]=[h("task"),h("stream"),h("since")];return{job:e,runs:n,grep:o,task:s,stream:a,since:i,ignore_case:h("ignore_case")==="true"}}var rr;function op(e){let n=JSON.parse(e);if(!n.grep)return;if(rr?.key===e&&rr.visit!==Kt.peek())return rr.search;let o=Ze(n.since??"",he()),s=new or({...n,since:o?lt(o):n.since});return s.run(),s}function rp(e,n){let[o,s]=_(),[,a]=_(0);return te(()=>{let i=op(e),l=Kt.peek();if(s(i),!i)return;let c=setInterval(()=>{i.result.state!=="searching"&&clearInterval(c),a(m=>m+1)},tp);return()=>{clearInterval(c),i.stop(),rr={key:e,visit:l,search:i}}},[e,n]),o}var sr=({run:e,task:n,shard:o,attempt:s},a)=>Se(e.id,{task:n,shard:o,attempt:s,line:a});function sp({request:e,result:{hits:n,state:o}}){let s=pe(()=>Xo(e),[e]),a=[{title:r(`Time
时间`),width:we,cell:({source:c,line:m})=>t(S,{at:m.time??c.run.started_at,job:e.job})},{title:r(`Run
运行`),width:140,show:"minor",cell:({source:c})=>t("span",{class:"mono",children:Jr(c.run.id)})},{title:r(`Task
任务`),share:20,cell:({source:c})=>t(Bt,{name:c.name,number:c.attempt})},{title:r(`Line
行`),cell:({source:c,line:m})=>t("a",{class:"hit",href:sr(c,ys(m)),children:m.text.trim()?t(er,{line:m.text,pattern:s}):r(`(empty line)
（空行）`)})}],i=({source:c,line:m})=>`${sr(c)} ${ys(m)}`,l=o==="searching"?r(`Searching…
正在搜索…`):r(`No line matches in the output that was searched.
已搜索的输出中没有匹配的行。`);return t(I,{label:r(`Matches
匹配项`),tall:!0,columns:a,rows:n,keyOf:i,empty:l})}function ap({result:{gaps:e,gapCount:n}}){return t(k,{tone:"warn",children:t("details",{open:n<=3,children:[t("summary",{children:r(`The output of {n} attempt was not searched completely.|The output of {n} attempts was not searched completely.
有 {n} 次尝试的输出未能完整搜索。`,{n})}),e.map(({source:o,why:s})=>t("p",{children:[t("a",{href:sr(o),children:`${Jr(o.run.id)} ${o.name} #${o.attempt}`}),": ",s]},sr(o))),n>e.length&&r(`and {n} more
另有 {n} 项`,{n:n-e.length})]})})}function ip({request:e,result:n}){let{state:o,truncated:s,calledRun:a}=n;return t(f,{children:[o==="failed"&&t(k,{tone:"bad",children:n.error}),o==="stopped"&&t(k,{tone:"warn",children:r(`The search was stopped, so more lines may match.
搜索已停止，可能还有其他匹配的行。`)}),o==="limited"&&t(k,{tone:"warn",children:r(`The search ended after {n} lines. Narrow it to see the others.
搜索在找到 {n} 行后结束。请缩小范围以查看其余的行。`,{n:nr})}),n.gapCount>0&&t(ap,{result:n}),s>0&&t(k,{tone:"info",children:r(`The beginning of some output was dropped because of output_limit, and was not searched (attempts: {n}).
部分输出的开头因 output_limit 已被丢弃，未被搜索（{n} 次尝试）。`,{n:s})}),n.hasOlderRuns&&t(k,{tone:"info",children:r(`Older runs are not searched, because the limit is {n}.
搜索上限为 {n} 次运行，更早的运行未被搜索。`,{n:e.runs})}),t(ge,{of:n}),a&&t(k,{tone:"info",children:[r(`Called runs are not searched. Search the job of such a run instead:
被调用的运行不在搜索范围内。请改为搜索其所属的作业：`)," ",t(X,{id:a})]})]})}function lp({request:e,result:n,onStop:o}){let{hits:s,searchedRuns:a,runs:i,searchedAttempts:l,state:c}=n,m=t(f,{children:[t("small",{role:"status","aria-busy":c==="searching",children:r(`Runs searched: {done} of {runs}. Attempts searched: {attempts}.
已搜索 {done} / {runs} 次运行，共 {attempts} 次尝试。`,{done:a,runs:i,attempts:l})}),c==="searching"&&t("button",{onClick:o,children:r(`Stop
停止`)})]});return t(P,{title:r(`Matching lines: {count}
匹配的行数：{count}`,{count:s.length}),actions:m,class:"hits",children:[t(ip,{request:e,result:n}),(c!=="failed"||s.length>0)&&t(sp,{request:e,result:n})]})}function Ml({id:e,job:n}){let[o,s]=_(0),a=rp(JSON.stringify(np(e)),o);return t(f,{children:[t(Il,{job:n,onRepeat:()=>s(o+1)},Kt.value),a?t(lp,{request:a.request,result:{...a.result},onStop:()=>a.stop()}):t(J,{children:r(`Search the output of the job's newest {n} runs, or of a period.
搜索此作业最近 {n} 次运行或某个时间范围内的输出。`,{n:wn})})]})}var ar=["missed","overlap","paused","blackout","calendar","shadow","superseded","restored"],zt=10;function cp({job:e}){let n=T(e),o=Object.values(e.excluded??{}).reduce((s,a)=>s+a,0);return!e.first&&!e.note&&o===0?null:t("p",{children:[V(n),": ",t(S,{at:e.first,job:n})," – ",t(S,{at:e.last,job:n})," ",o>0&&r(`Times that the schedule excludes: {n}.
被计划排除的时间：{n} 个。`,{n:o})," ",dt(e.note??"",n)]})}function mp({time:e}){let n=T(e),o=e.resumes?r(`Its run is resumed.
将继续原运行。`):r(`It gets a new run.
将启动新的运行。`);return t("p",{children:[t(R,{state:e.state})," ",V(n)," ",t(S,{at:e.time,job:n})," ",t("strong",{children:e.left_out?r(`Left out:
已略过：`):o})," ",dt(e.left_out??"",n)," ",e.may_have_run&&r(`Its result was lost, so its work may have been done.
其结果已丢失，工作可能已经完成。`),e.fix&&t(f,{children:[t("br",{}),t("code",{children:e.fix})]})]})}function vs(e,n){let o=c=>e.reduce((m,d)=>m+(d[c]??0),0),[s,a]=[o("undecided"),o("left_out")-o("undecided")],i=e.flatMap(c=>c.times??[]).sort((c,m)=>+!c.left_out-+!m.left_out),l=e.flatMap(c=>c.jobs);return t(f,{children:[t("p",{children:[t("strong",{children:r(`{n} run will be queued.|{n} runs will be queued.
将有 {n} 次运行加入队列。`,{n:o("queued")})})," ",a>0&&r(`Times left out because they may have run already: {n}.
因可能已运行而略过的时间：{n} 个。`,{n:a})," ",s>0&&r(`Times that need your decision: {n}.
需要你决定的时间：{n} 个。`,{n:s})]}),l.slice(0,zt).map((c,m)=>t(cp,{job:c},m)),l.length>zt&&r(`and {n} more
另有 {n} 项`,{n:l.length-zt}),i.slice(0,zt).map((c,m)=>t(mp,{time:c},m)),i.length>zt&&r(`Only the first {n} times are listed.
仅列出前 {n} 个时间。`,{n:zt}),(s>0||n)&&t(Re,{name:"again",defaultChecked:n,label:r(`Start new runs instead, which also repeat the tasks that have succeeded
改为启动新的运行，已成功的任务也会重新运行`)},"again")]})}var Bl=()=>({"Accept-Language":se.value}),ql=e=>D("POST",C("/v1/heal",e),void 0,Bl()),ks=e=>r(`{n} run was queued.|{n} runs were queued.
已将 {n} 次运行加入队列。`,{n:e});function xs({queued:e,jobs:n,times:o}){if(e===0)throw new ve(o?.[0]?.left_out??n[0]?.note??r(`Nothing was queued: no time in this period needs a run.
未加入队列：此时间范围内没有需要运行的时间。`));return e}var zl=()=>t("p",{children:r(`Makes up each time with the current version, oldest first. A run that has partly succeeded is resumed.
按当前版本，从早到晚补跑每个时间。已部分成功的运行将从中断处继续。`)}),Ts=e=>e.schedules.length>0||!!e.after,Wl=({zone:e,period:n})=>t(f,{children:[t("div",{class:"columns",children:[t(Dr,{name:"from",label:r(`From
从`),zone:e,initial:n?.from,required:!0}),t(Dr,{name:"to",label:r(`Until
至`),zone:e,initial:n?.to,hint:r(`Not included. The default is now.
不含此时间。默认为现在。`)})]}),t(B,{name:"parallel",type:"number",min:1,placeholder:"1",label:r(`Concurrent runs
并发运行数`),hint:r(`More than 1 requires the overlap policy allow.
大于 1 时，重叠策略须为 allow。`)})]}),Hl=(e,n)=>({from:Ir(e,"from",n),to:Ir(e,"to",n),parallel:M(e,"parallel")});function Vl(e){let n=T(e),o=Z(n),s=e.spec?.params??[],a=c=>M(c,"times")==="failed"&&c.has("again"),i=(c,m)=>{let d=M(c,"times"),u={...Hl(c,o),again:d==="again"||a(c),failed:d==="failed",dry_run:m};return D("POST",U(n,"/backfill",u),{params:Ma(c)},Bl())},l=c=>i(c,!1).then(xs);return{verb:r(`Backfill
回填`),effect:ks,icon:"play",body:t(f,{children:[t("p",{children:r(`Runs the current version once for each scheduled time in a past period, oldest first.
按当前版本，从早到晚为过去一段时间内的每个计划时间运行一次。`)}),t(Wl,{zone:o}),t(le,{name:"times",label:r(`Times to run
要运行的时间`),options:[["",r(`Times that have had no run
尚未运行的时间`)],["failed",r(`Times whose latest run failed
最近一次运行失败的时间`)],["again",r(`All times, even if they have run
所有时间，包括已运行的`)]]}),t(Ia,{params:s}),t(Tt,{dryRun:async c=>vs([await i(c,!0)],a(c))})]}),targets:Ts(e)?[{name:V(n),requires:nn(n),perform:l}]:[]}}var Ul=e=>({verb:r(`Cancel queued runs
取消排队的运行`),icon:"cross",dangerous:!0,body:t("p",{children:r(`All queued times of this job are removed from the queue. Runs that have started continue.
此作业所有排队中的时间将移出队列。已启动的运行不受影响。`)}),effect:n=>r(`{n} time was removed from the queue.|{n} times were removed from the queue.
已从队列中移除 {n} 个时间。`,{n}),targets:[{name:V(e),requires:nn(e),perform:async()=>(await D("DELETE",U(e,"/backfill"))).times}]});function ir(e,n,o,s){let a=e.namespace==="*",i=(l,c)=>{let m=jt(l,"namespace")??e.namespace,d=M(l,"reason"),u=d==="undone"?{undone:!0}:{reason:d},p={...e,...Hl(l,o),...u,namespace:m,again:l.has("again"),dry_run:c};return ql(p)};return{verb:r(`Make up times
补跑`),effect:ks,icon:"play",body:t(f,{children:[t(zl,{}),a&&t(B,{name:"namespace",label:r(`Namespace
命名空间`),defaultValue:no("*"),hint:r(`* means all namespaces.
* 表示所有命名空间。`)}),t(Wl,{zone:o,period:s}),t(le,{name:"reason",initial:s?.times,label:r(`Times to run
要运行的时间`),options:[["undone",r(`Failed, cancelled and missed times
失败、已取消和错过的时间`)],["",r(`Skipped for any reason except calendar, shadow and restored
因日历排除、影子模式和从备份恢复以外的原因而跳过`)],...ar.map(l=>[l,`${L("skipped")}: ${po(l)}`])]}),t(Tt,{dryRun:async l=>vs([await i(l,!0)],l.has("again"))})]}),targets:[{name:n,requires:{to:"operate",namespace:a?void 0:e.namespace},perform:l=>i(l,!1).then(xs)}]}}var _s=({undone:e})=>e==="failed"||e==="cancelled";async function Jl(e,n,o){let{namespace:s,job:a,reason:i,scheduled_at:l,until:c}=e,m={namespace:s,job:a,from:l,to:lt(O(c??l)+1),..._s(e)?{undone:!0}:{reason:i}},d=p=>ql({...m,...p}),u=n.has("again")&&!!(await d({dry_run:!0})).undecided;return d({again:u,dry_run:o})}function dp(e){let n=s=>(s.count??1)-(s.healed??0),o=e.filter(s=>_s(s)||s.outcome==="skipped"&&s.undone!=="queued"&&n(s)>0);return{verb:r(`Make up times
补跑`),effect:ks,icon:"play",body:t(f,{children:[t(zl,{}),o.some(s=>s.reason==="restored")&&t("p",{children:t("strong",{children:r(`Times that a restore skipped may have run. Check that before you run them.
从备份恢复时跳过的时间可能已运行，请先确认再补跑。`)})}),o.length>zt?t("p",{children:r(`Up to {n} runs will be queued.
最多 {n} 次运行将加入队列。`,{n:o.reduce((s,a)=>s+Math.max(n(a),1),0)})}):t(Tt,{dryRun:async s=>vs(await Promise.all(o.map(a=>Jl(a,s,!0))),s.has("again"))})]}),targets:o.map(s=>({name:`${V(T(s))} ${It(O(s.scheduled_at),Z(T(s)))}`,requires:nn(T(s)),perform:a=>Jl(s,a,!1).then(xs)}))}}var Jn=e=>[dp(e.filter(n=>!n.upstream?.had_params)),cn(e.flatMap(n=>n.upstream?.had_params&&_s(n)&&n.run_id&&n.result?{...n,id:n.run_id,state:n.result}:[]))];function Gl({id:e,job:n}){let{namespace:o,name:s}=be(e),a=`/v1/jobs/${encodeURIComponent(s)}/backfill`,i=de(a,{namespace:o},{on:["run","audit"],every:5e3}),l=i.rows?.some(m=>m.queued)||i.data?.next_page_token,c=n&&t(f,{children:[t(F,{action:Vl(n)}),Ts(n)&&t(F,{action:ir({namespace:o,job:s},V(e),Z(e))}),l&&t(F,{action:Ul(e)})]});return t(P,{title:r(`Runs for past times
为过去的时间运行`),actions:c,children:t(Oe,{label:r(`Backfills
回填`),list:i,columns:[{title:r(`Due
计划时间`),width:we,cell:m=>t(S,{at:m.time,job:e})},{title:r(`State
状态`),width:124,cell:m=>t(R,{state:m.queued?"queued":m.result??"started"})},{title:r(`Run
运行`),width:134,cell:m=>t(X,{id:m.run_id})},{title:r(`Trigger
触发方式`),width:100,show:"minor",cell:m=>L(m.trigger)},{title:r(`Details
详情`),cell:m=>t(E,{text:m.blocked??Ae(m.by),job:e})}],keyOf:m=>m.time??"",empty:r(`No runs have been requested for past times.
尚未请求为过去的时间运行。`)})})}var up=e=>e.split(za).map((n,o)=>o%2?t(X,{id:n},o):n),pp=/(?<=: |：)(rota .*?)(?=\. [A-Z]|。|\.?$)/s;function Ql({text:e,job:n}){return t(f,{children:e.split(pp).map((o,s)=>s%2?t("code",{children:o},s):up(dt(o,n)))})}function vn({why:e,job:n}){return t("div",{class:"explanation",children:e.lines.map((o,s)=>{let{label:a="",cause:i}=e.untranslated?.find(c=>c.line===s)??{},l=i?`${a}：${go(i)}`:o;return t("p",{children:[e.output_lines?.includes(s)?t(At,{text:l}):t(Ql,{text:l,job:n}),i&&!l.includes(i.text)&&t("small",{class:"muted",lang:"en",children:t(Ql,{text:i.text,job:n})})]},s)})})}var lr=(e,n)=>`${e}@${n??""}`;function Cs({fire:{undone:e,healed:n=0,count:o=1,healed_by:s,heal_result:a}}){return e==="queued"||s&&!a?t(R,{state:"running",children:r(`healing
补跑中`)}):s&&e==="failed"?t(R,{state:"failed",children:r(`heal failed
补跑失败`)}):s&&e==="cancelled"?t(R,{state:"cancelled",children:r(`heal cancelled
补跑已取消`)}):o>1&&n>0&&n<o?t(R,{state:"partial",children:`${L("healed")} ×${A(n)}`}):a==="succeeded"||n>0?t(R,{state:"healed"}):null}function fp({fire:e}){let n=T(e),o={from:e.scheduled_at,to:lt(O(e.until)+1),version:e.version,schedule:e.schedule,n:1e3},s=x(U(n,"/times",o));return t(q,{of:s,children:({times:a,count:i})=>t(f,{children:[t(I,{label:r(`Due times
计划时间`),columns:[{title:r(`Due times
计划时间`),cell:l=>t(S,{at:l,job:n})}],rows:a,keyOf:String,empty:r(`Nothing matches.
没有匹配项。`)}),i>a.length&&t("p",{class:"muted",children:r(`and {n} more
另有 {n} 项`,{n:i-a.length})})]})})}function hp({job:e,at:n}){let o={on:["fire","run"],job:e},s=x(U(e,"/why",{at:n,lang:se.value}),o),i=x(U(e,"/fires",{from:n,to:lt(O(n)+1),per_page:10}),o).data?.items.find(l=>O(l.scheduled_at)===O(n));return t(f,{children:[t(ne,{rows:[[r(`Job
作业`),t(Xe,{id:e})],[r(`Due
计划时间`),t(S,{at:n,job:e})],[r(`Until
至`),i?.until&&t(S,{at:i.until,job:e})],[r(`Run
运行`),i?.run_id&&t(X,{id:i.run_id})],[r(`Upstream run
上游运行`),i?.upstream?.run_id&&t(X,{id:i.upstream.run_id})],[r(`Upstream succeeded
上游成功时间`),i?.upstream&&t(S,{at:i.upstream.due_at,job:e})],[r(`Upstream day
上游日期`),i?.upstream?.day],[r(`Parameters
参数`),i?.upstream?.had_params&&r(`Given by the upstream run. Only a retry keeps them.
由上游运行传入，只有重试才会保留。`)],[r(`Make-up run
补跑运行`),i?.healed_by&&t("span",{class:"spaced",children:[t(X,{id:i.healed_by}),t(Cs,{fire:i})]})]]}),t(q,{of:s,children:l=>t(vn,{why:l,job:e})}),i?.until&&t(fp,{fire:i}),t("div",{class:"actions",children:i&&Jn([i]).map(l=>t(F,{primary:!0,action:l},l.verb))})]})}function cr(){let[e,n]=h("open").split("@");return!e||!n||!/^\d{4}-/.test(n)||!Ze(n,0)?null:t(so,{title:r(`A due time of {job}
{job} 的一次计划`,{job:V(e)}),wide:!0,onClose:()=>W(N({open:null})),children:t(hp,{job:e,at:n},h("open"))})}var Zl=26,gp=4,bp=["25","50","200"],mr=e=>`${e.due??""} ${e.run_id??""}`,Ps=(e,n,o)=>n.run_id&&n.cells?Se(n.run_id,{task:o}):N({open:lr(e,n.due)}),Bn=e=>O(e.for??e.due),kn=e=>e.ended_at??e.state==="running"?sn(e,he()):0,Ss=(e,n)=>Le(e.durations?.[n]??"")||0;function yp(e){let n=e.flatMap(o=>o.state==="succeeded"?kn(o):[]).sort((o,s)=>o-s);return n[n.length>>1]??0}function Rs(e,n){let{state:o,reason:s,cause:a,count:i}=n;return[...[It(Bn(n),Z(e)),L(o||"undecided"),s&&po(s),i>1&&`×${i}`],kn(n)>0&&G(kn(n)),a&&Wa(a,e)].filter(Boolean).join(" · ")}function wp(e,n,o){if(n.state==="skipped")return Rs(e,n);let s=Ss(n,o);return[It(Bn(n),Z(e)),L(n.cells?.[o]??""),s>0&&G(s)].filter(Boolean).join(" · ")}function Xl({state:e,to:n,label:o,stop:s,share:a=0}){let{tone:i,icon:l}=Ie(e);return t("a",{class:`cell ${i}`,href:n,title:o,"aria-label":o,tabIndex:s?0:-1,"data-state":e,children:[t(ae,{name:l}),a>0&&t("span",{class:"took",style:{width:`${a*100}%`}})]})}function vp({id:e,columns:n,task:o,row:s}){let a=Math.max(1,...n.map(l=>Ss(l,s))),i=l=>{let c=l.state==="skipped"?Mr(l.state,l.reason):l.cells?.[s],m=`${o}: ${wp(e,l,s)}`;return c&&t(Xl,{state:c,to:Ps(e,l,o),label:m,share:Ss(l,s)/a})};return t("tr",{children:[t("th",{scope:"row",title:o,children:o}),n.map(l=>t("td",{children:i(l)},mr(l)))]})}function kp({id:e,grid:{tasks:n,columns:o}}){let s=o.toReversed(),a=H(null);ue(()=>a.current?.scrollBy(a.current.scrollWidth,0),[s.length]);let{first:i,last:l}=bo(a,n.length,Zl),c=Math.max(1,...s.map(kn)),m=Z(e),d=b=>b>0&&t("tr",{"aria-hidden":!0,style:{height:`${b*Zl}px`}}),u=s.map(Bn),p=(Math.max(...u)-Math.min(...u))/s.length,[y,g]=p>5*36e5?[5,10]:p>15e3?[11,16]:[11,19];return t("div",{class:"grid",ref:a,tabIndex:0,role:"group","aria-label":r(`History
历史`),children:t("table",{children:[t("thead",{children:[t("tr",{class:"durations",children:[t("th",{scope:"row",children:c>1?G(c):r(`Duration
耗时`)}),s.map(b=>t("td",{title:Rs(e,b),children:t("span",{class:Ie(b.state).tone,style:{height:`${kn(b)/c*100}%`}})},mr(b)))]}),t("tr",{class:"dues",children:[t("th",{scope:"row",children:r(`Due
计划时间`)}),s.map((b,v)=>t("td",{children:v%gp===0&&t("span",{children:De(Bn(b),m).slice(y,g)})},v))]}),t("tr",{class:"outcomes",children:[t("th",{scope:"row",children:r(`Outcome
结果`)}),s.map((b,v)=>t("th",{scope:"col",children:t(Xl,{state:Mr(b.state,b.reason),to:Ps(e,b),label:Rs(e,b),stop:v===s.length-1})},mr(b)))]})]}),t("tbody",{children:[d(i),n.slice(i,l).map((b,v)=>t(vp,{id:e,columns:s,task:b,row:i+v},b)),d(n.length-l)]})]})})}var Kl={factor:1.5,by:1e3};function xp(e,n){let o=s=>{let a=kn(s);return a?t("span",{class:"spaced",children:[t(Ye,{run:s}),n>0&&a>n*Kl.factor&&a>n+Kl.by&&t("small",{class:"warn-text",children:r(`{n}× usual
平时的 {n} 倍`,{n:Math.round(a/n*10)/10})})]}):t(ye,{})};return[{title:r(`Due
计划时间`),width:we,cell:s=>t("a",{href:Ps(e,s),children:t(S,{at:Bn(s),job:e})})},{title:r(`Outcome
结果`),width:200,cell:s=>t("span",{class:"spaced",children:[t(fo,{state:s.state,reason:s.reason}),s.count>1&&`×${A(s.count)}`]})},{title:r(`Duration
耗时`),width:170,cell:o},{title:r(`Cause
原因`),cell:s=>t(Ct,{of:["failed","cancelled","healed"].includes(s.state)?{failure:s.cause}:s,job:e})}]}function Yl({id:e}){let n=Math.min(xe("runs")||50,1e3),o={on:["run","fire","job"],job:e},s=x(U(e,"/grid",{runs:n}),o),a=x(U(e,"/why",{lang:se.value}),{...o,every:5e3}).data,i=yp(s.data?.columns??[]),l=t(f,{children:[i>0&&t("span",{class:"muted",children:r(`Usually takes {duration}
通常耗时 {duration}`,{duration:G(i)})}),t(qe,{label:r(`Due times
计划时间`),value:String(n),options:bp.map(c=>[c,c]),onChange:c=>W(N({runs:c}))})]});return t(f,{children:[t(ge,{of:s.data}),t(P,{title:r(`Recent due times
最近的计划时间`),actions:l,children:t(q,{of:s,children:c=>c.columns.length===0?t(J,{children:c.incomplete?r(`No runs of this job are stored.
没有保存该作业的任何运行。`):r(`The job has not been due and has not run yet.
尚未到期，也未运行过。`)}):t(kp,{id:e,grid:c})})}),!!s.data?.columns.length&&t(I,{label:r(`Due times
计划时间`),columns:xp(e,i),rows:s.data.columns,keyOf:mr,empty:""}),a&&t(P,{title:r(`Current status
当前情况`),children:t(vn,{why:a,job:e})}),t(cr,{})]})}var xn={width:176,height:44},dr={x:56,y:14},ur=16,Tp=2e4;function As(e){let n=new Map(e.map(({name:o},s)=>[o,s]));return e.map(({depends_on:o=[]})=>[...new Set(o)].flatMap(s=>n.get(s)??[]))}function Ls(e){let n=e.map(()=>0),o=e.map(i=>i.length),s=e.map(()=>[]);e.forEach((i,l)=>i.forEach(c=>s[c]?.push(l)));let a=o.flatMap((i,l)=>i===0?[l]:[]);for(let i of a)for(let l of s[i]??[])n[l]=Math.max(n[l]??0,(n[i]??0)+1),(o[l]=(o[l]??0)-1)===0&&a.push(l);return n}function _p(e){for(let o of e)o.y=o.sources.reduce((s,a)=>s+a.y,0)/(o.sources.length||1);e.sort((o,s)=>o.y-s.y);let n=[];e.forEach((o,s)=>{let a={first:s,count:1,top:o.y-o.height/2,height:o.height};for(let i;(i=n.at(-1))&&i.top+i.height>a.top;n.pop()){let l=i.count+a.count,c=(i.top*i.count+(a.top-i.height)*a.count)/l;a={first:i.first,count:l,top:c,height:i.height+a.height}}n.push(a)});for(let o of n){let s=o.top;for(let a of e.slice(o.first,o.first+o.count))a.y=s+a.height/2,s+=a.height}}function Ns(e,n=[]){let o=As(e),s=Ls(o),a=[],i=[];s.forEach((b,v)=>i[b]=Math.max(i[b]??xn.width,n[v]??0));let l=[ur];for(let b of i)l.push((l.at(-1)??0)+b+dr.x);let c=(b,v,w)=>{let $={x:l[b]??0,y:0,width:i[b]??0,height:v,sources:w};return(a[b]??=[]).push($),$},m=s.map(b=>c(b,xn.height+dr.y,[])),d=0,u=o.flatMap((b,v)=>b.map(w=>{let[$=0,Y=0]=[s[w],s[v]],re=[],ee=m.slice(w,w+1);if(d+Y-$<=Tp)for(let Ce=$+1;Ce<Y;Ce++,d++)re.push(...ee=[c(Ce,dr.y,ee)]);return m[v]?.sources.push(...ee),{from:w,to:v,through:re}}));a.forEach(_p);let p=a.flat(),y=p.reduce((b,v)=>Math.min(b,v.y-v.height/2),0)-ur;for(let b of p)b.y-=y;let g=p.reduce((b,v)=>Math.max(b,v.y+v.height/2),0)+ur;return{places:m,edges:u,width:(l.at(-1)??0)-dr.x+ur,height:g}}var tc=300,ec=100,Os=e=>e.replace(/\d+/g,"*");function nc(e){let n=As(e),o=Ls(n),s=Math.ceil((o.reduce((c,m)=>Math.max(c,m),0)+1)/ec),a=e.map(({name:c},m)=>`${o[m]??0} ${Os(c)}`),i=new Set(a).size<=ec?a:o.map(c=>String(Math.floor(c/s))),l=new Map;return i.forEach((c,m)=>{let d=l.get(c)??{members:[],stems:new Set,before:new Set};l.set(c,d),d.members.push(m),d.stems.add(Os(e[m]?.name??""));for(let u of n[m]??[])i[u]!==c&&d.before.add(i[u]??"")}),[...l].map(([c,{members:m,stems:d,before:u}])=>{let p=e[m[0]??0]?.name??"",y=m.length===1?p:d.size===1?Os(p):`${p}, …`;return{name:c,label:y,members:m,depends_on:[...u]}})}function Cp(e,n,o){let s=a=>{if(!a.ctrlKey&&!a.metaKey)return;a.preventDefault();let i=a.deltaY*(a.deltaMode===WheelEvent.DOM_DELTA_PIXEL?1:16);n(1.008**-Math.min(Math.max(i,-30),30),{x:a.clientX,y:a.clientY})};e.addEventListener("wheel",s,{passive:!1,signal:o})}function Sp(e,n,o){let s=0,a=i=>{let[l,c]=i.touches,m=l&&c?Math.hypot(l.clientX-c.clientX,l.clientY-c.clientY):0;l&&c&&i.cancelable&&i.preventDefault(),l&&c&&i.type==="touchmove"&&s>0&&m>0&&n(m/s,{x:(l.clientX+c.clientX)/2,y:(l.clientY+c.clientY)/2}),s=m};e.addEventListener("touchstart",a,{passive:!1,signal:o}),e.addEventListener("touchmove",a,{passive:!1,signal:o})}function Rp(e,n){let o,s=!1,a=c=>{let m=c.target===e&&(c.offsetX>=e.clientWidth||c.offsetY>=e.clientHeight);s=!1,!(c.button!==0||m)&&(o={x:c.clientX,y:c.clientY,left:e.scrollLeft,top:e.scrollTop})},i=c=>{if(c.buttons!==1&&(o=void 0),!o)return;let[m,d]=[c.clientX-o.x,c.clientY-o.y];s||=Math.hypot(m,d)>4,s&&e.scrollTo(o.left-m,o.top-d)},l=c=>{let m=c.detail===0;!s||m||(c.preventDefault(),c.stopPropagation())};e.addEventListener("mousedown",a,{signal:n}),e.addEventListener("click",l,{capture:!0,signal:n}),e.addEventListener("dragstart",c=>c.preventDefault(),{signal:n}),addEventListener("mousemove",i,{signal:n}),addEventListener("mouseup",()=>o=void 0,{signal:n})}function oc(e,n){let o=new AbortController;return Cp(e,n,o.signal),Sp(e,n,o.signal),Rp(e,o.signal),()=>o.abort()}var rc=2,Pp=.25,Ap=.6,Lp=200,sc=e=>({x:e.clientWidth/2,y:e.clientHeight/2}),ac=(e,{width:n,height:o})=>Math.min((e.offsetWidth-2)/n,(e.offsetHeight-2)/o,1),Np=(e,{width:n,height:o},s)=>({x:Math.max(e.clientWidth-n*s,0)/2,y:Math.max(e.clientHeight-o*s,0)/2});function Op(e,n,o,s,a){let{left:i,top:l}=e.getBoundingClientRect(),c=a?{x:a.x-i,y:a.y-l}:sc(e),m=Np(e,n,o),d={x:(e.scrollLeft+c.x-m.x)/o,y:(e.scrollTop+c.y-m.y)/o},u=Math.min(ac(e,n),Pp);return{scale:Math.min(Math.max(o*s,u),rc),at:d,on:c}}function $p(){let e=Number(h("zoom"));return e>=1e-4&&e<=rc?e:1}function ic(e,n){let[o,s]=_(()=>({scale:$p()})),{scale:a}=o,i=H(a);ue(()=>{let{scale:c,at:m,on:d}=o;i.current=c,m&&d&&e.current?.scrollTo(m.x*c-d.x,m.y*c-d.y),e.current?.dispatchEvent(new Event("scroll"))},[e,o]),te(()=>{let c=setTimeout(()=>Te({zoom:a===1?null:Number(a.toPrecision(4))}),Lp);return()=>clearTimeout(c)},[a]);let l=pe(()=>{let c=m=>{e.current&&s(m(e.current,i.current))};return{zoom:(m,d)=>c((u,p)=>Op(u,n,p,m,d)),fit:()=>c(m=>({scale:ac(m,n)})),show:({x:m,y:d,width:u},p)=>c((y,g)=>({scale:p&&g<Ap?1:g,at:{x:m+u/2,y:d},on:sc(y)}))}},[e,n]);return ue(()=>e.current?oc(e.current,l.zoom):void 0,[e,l]),{scale:a,...l}}var Tn=400,pr=600,lc=800,jp=.2,Fp=5,fr=(e,n,o=n)=>o.x+o.width>=e.x&&n.x<=e.x+e.width&&Math.max(n.y,o.y)>=e.y&&Math.min(n.y,o.y)<=e.y+e.height;function Ep(e,n,o){let{x:s,y:a}={x:e.x+e.width,y:e.y},i=`M${s} ${a}`;for(let l of[...n,o]){let c=(s+l.x)/2;i+=`C${c} ${a} ${c} ${l.y} ${l.x} ${l.y}`,[s,a]=[l.x+l.width,l.y],i+=l===o?"m-6 -4l6 4l-6 4":`H${s}`}return i}function Dp(e,{edges:n,places:o}){let[s,a]=[[],[]],i=n.length<pr?pr:pr/10;for(let{from:l,to:c,through:m}of n){let[d,u]=[o[l],o[c]];if(!d||!u||!fr(e,d,u))continue;let[p,y]=fr(e,d)&&fr(e,u)?[s,pr*2]:[a,i];p.length<y&&p.push(Ep(d,m,u))}return[...s,...a].join("")}function Ip({vertices:e,scale:n}){let o={idle:"",good:"",warn:"",busy:"",bad:""};for(let[{x:s,y:a,width:i},{state:l="",unmatched:c}]of e){let{tone:m}=Ie(c?"":l),d=l==="failed"||l==="running"?Fp/n:0,u=Math.max(xn.height,d);o[m]+=`M${s} ${a-u/2}h${Math.max(i,d)}v${u}H${s}z`}return t(f,{children:Object.entries(o).map(([s,a])=>t("path",{class:`marks ${s}`,d:a},s))})}function Mp({place:e,of:n,to:o,current:s}){let{name:a,state:i,detail:l,note:c,group:m,unmatched:d}=n,{tone:u,icon:p}=Ie(i??""),y={left:`${e.x}px`,top:`${e.y-xn.height/2}px`,width:`${e.width}px`,height:`${xn.height}px`};return t("a",{href:o,class:`vertex ${u} ${m?"group":""} ${d?"unmatched":""}`,style:y,title:c?`${a}: ${c}`:a,"data-state":i,"aria-current":s||void 0,children:[t(ae,{name:p}),t("strong",{children:a}),t("small",{children:[i&&L(i),l].filter(Boolean).join(" · ")})]})}function cc({scroller:e,camera:{scale:n,zoom:o},layout:s,boxes:a,linkAt:i,current:l}){let c=an(e),[m,d]=_(0),[u,p]=_(0),y=({currentTarget:$})=>{d($.scrollLeft-$.scrollLeft%Tn),p($.scrollTop-$.scrollTop%Tn)},g={x:m-Tn,y:u-Tn,width:c.width+3*Tn,height:c.height+3*Tn},b={x:g.x/n,y:g.y/n,width:g.width/n,height:g.height/n},v=s.places.flatMap(($,Y)=>a[Y]&&fr(b,$)?[[$,a[Y],Y]]:[]),w=v.length>lc||n<jp;return t("div",{class:"graph",ref:e,style:{height:`${s.height+20}px`},tabIndex:0,role:"group","aria-label":r(`Graph
依赖图`),onScroll:y,children:t("div",{class:w?"miniature":void 0,style:{width:`${s.width*n}px`,height:`${s.height*n}px`},onClick:w?$=>o(1/n,{x:$.clientX,y:$.clientY}):void 0,children:[t("svg",{"aria-hidden":!0,width:g.width,height:g.height,viewBox:`${b.x} ${b.y} ${b.width} ${b.height}`,style:{left:`${g.x}px`,top:`${g.y}px`},children:[v.length<=lc&&t("path",{d:Dp(b,s)}),w&&t(Ip,{vertices:v,scale:n})]}),t("div",{style:{transform:`scale(${n})`},children:!w&&v.map(([$,Y,re])=>t(Mp,{place:$,of:Y,to:i(re),current:re===l},re))})]})})}var mc=1.4,Jp=["running","pending","waiting","failed"];function Bp(e,{places:n}){let o=Jp.find(s=>e.some(a=>a.state===s));return o?n.filter((s,a)=>e[a]?.state===o).sort((s,a)=>s.x-a.x)[0]:n[0]}function qp(e,n,o){let s=h("run"),a=H(void 0);ue(()=>{let l=new AbortController;for(let c of["pointerdown","pointermove","wheel","focusin"])e.current?.addEventListener(c,()=>a.current=s,{passive:!0,signal:l.signal});return()=>l.abort()},[e,s]);let i=H(void 0);ue(()=>{let l=i.current!==n;i.current=n,o&&(l||a.current!==s)&&n(o)},[n,o,s])}function zp({camera:{scale:e,zoom:n,fit:o}}){return t("div",{class:"choice",role:"group","aria-label":r(`Zoom
缩放`),children:[t("button",{"data-key":"-","aria-label":r(`Zoom out
缩小`),title:`${r(`Zoom out
缩小`)} (-)`,onClick:()=>n(1/mc),children:t(ae,{name:"dash"})}),t("button",{class:"scale","data-key":"1",title:`${r(`Actual size
实际大小`)} (1)`,onClick:()=>n(1/e),children:[Math.max(Math.round(e*100),1),"%"]}),t("button",{"data-key":"+","aria-label":r(`Zoom in
放大`),title:`${r(`Zoom in
放大`)} (+)`,onClick:()=>n(mc),children:t(ae,{name:"plus"})}),t("button",{"data-key":"0",title:`${r(`Show the whole graph
显示整个依赖图`)} (0)`,onClick:o,children:r(`Fit
适应窗口`)})]})}function $s({layout:e,boxes:n,linkAt:o,found:s,current:a}){let i=H(null),l=H(null),c=ic(l,e),{show:m}=c,d=e.places[s??-1];return qp(i,m,d?void 0:Bp(n,e)),ue(()=>d&&m(d,!0),[m,d]),t("div",{class:"explorer",ref:i,children:[t(zp,{camera:c}),t(cc,{scroller:l,camera:c,layout:e,boxes:n,linkAt:o,current:s??a})]})}z(["off","已关闭"]);var js=e=>xe("match")%Math.max(e,1);function dc({matches:e,found:n}){let o=js(e),s=a=>Te({match:(o+a+e)%e||null});return t("div",{class:"graph-search",role:"search","aria-label":r(`Find a task
查找任务`),children:[t("input",{type:"search",name:"find","data-key":"/","aria-label":r(`Find a task
查找任务`),placeholder:r(`Find a task
查找任务`),spellcheck:!1,autocomplete:"off",value:h("find"),onInput:a=>Te({find:a.currentTarget.value,match:null}),onKeyDown:a=>a.key==="Enter"&&!a.isComposing&&n&&s(a.shiftKey?-1:1)}),t("span",{class:"clip",role:"status",children:n?t("a",{href:n.link,title:n.name,children:[A(o+1)," / ",A(e),": ",n.name]}):h("find").trim()&&r(`Matches: {count}
匹配项：{count}`,{count:e})}),n&&e>1&&t("div",{class:"choice",children:[t("button",{"aria-label":r(`Previous match
上一个匹配项`),title:r(`Previous match
上一个匹配项`),onClick:()=>s(-1),children:t(ae,{name:"left"})}),t("button",{"aria-label":r(`Next match
下一个匹配项`),title:r(`Next match
下一个匹配项`),onClick:()=>s(1),children:t(ae,{name:"right"})})]})]})}var uc=["failed","running","cancelled","upstream_failed","pending","waiting","succeeded","skipped"];function wt(e="skipped"){return uc.indexOf(uc.includes(e)?e:"running")}var pc=e=>[...e].sort((n,o)=>wt(n.state)-wt(o.state));function Wp(e){let n=pc(e)[0]?.state;return n?{state:n,detail:`${A(e.filter(o=>o.state===n).length)} / ${A(e.length)}`}:{detail:r(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}}var Hp=48;function fc(e){let n=document.createElement("canvas").getContext("2d");if(!n)return[];let{fontSize:o,fontFamily:s}=getComputedStyle(document.body);return n.font=`600 ${o} ${s}`,e.map(a=>Math.ceil(n.measureText(a).width)+Hp)}function hc({tasks:e,linkOf:n}){return t(I,{label:r(`Tasks
任务`),tall:!0,columns:[{title:r(`Task
任务`),text:({name:o})=>o,cell:o=>t("a",{href:n(o),children:o.name})},{title:r(`State
状态`),width:160,cell:({state:o})=>o&&t(R,{state:o})},{title:r(`Depends on
依赖`),cell:({depends_on:o=[]})=>o.slice(0,20).join(", ")+(o.length>20?", …":"")}],rows:pc(e),keyOf:({name:o})=>o,empty:r(`No task matches the search.
没有匹配的任务。`)})}function Vp(e,n){return h("graph")==="table"?"table":e&&!n&&h("graph")!=="all"?"groups":"all"}function Up({form:e,large:n}){let o=[...n?[["groups",r(`Groups
分组`)]]:[],["all",r(`All tasks
全部任务`)],["table",r(`Table
表格`)]],s=a=>W(N({graph:a,group:null,zoom:null,...a==="groups"&&{find:null}}));return t(qe,{label:r(`Graph
依赖图`),value:e,options:o,onChange:s})}function Gp({tasks:e,shape:n,linkOf:o}){let{groups:s,layout:a}=pe(()=>{let d=nc(e);return{groups:d,layout:Ns(d,fc(d.map(({label:u})=>u)))}},[n]),i=d=>d?.members.flatMap(u=>e[u]??[])??[],l=s.map(d=>{let u=i(d);return u[0]&&u.length===1?u[0]:{name:d.label,...Wp(u),group:!0}}),c=d=>{let[u,p]=i(s[d]);return u&&!p?o(u):N({group:s[d]?.name})},m=s.findIndex(({name:d})=>d===h("group"));return t(f,{children:[t($s,{layout:a,boxes:l,linkAt:c,current:m}),m>=0&&t(hc,{tasks:i(s[m]),linkOf:o},m)]})}function Qp({tasks:e,shape:n,linkOf:o,current:s,words:a,found:i}){let l=pe(()=>Ns(e,fc(e.map(({name:c})=>c))),[n]);return t($s,{layout:l,boxes:e.map(c=>Nn(c.name,a)?c:{...c,unmatched:!0}),linkAt:c=>o(e[c]??{name:""}),found:i&&e.indexOf(i),current:e.findIndex(({name:c})=>c===s)})}function hr(e){let{tasks:n,linkOf:o}=e,s=co(h("find")),a=n.length>tc,i=Vp(a,s.length>0),l=n.filter(({name:m})=>Nn(m,s)),c=i==="all"&&s.length>0?l[js(l.length)]:void 0;return t("div",{class:"graph-frame",children:[t("div",{class:"card-foot",children:[t(dc,{matches:l.length,found:c&&{name:c.name,link:o(c)}}),t("span",{class:"muted",children:r(`{n} task|{n} tasks
{n} 个任务`,{n:n.length})}),t(Up,{form:i,large:a})]}),i==="table"&&t(hc,{tasks:l,linkOf:o}),i==="groups"&&t(Gp,{...e}),i==="all"&&t(Qp,{...e,words:s,found:c})]})}function Zp({items:e,state:n,running:o,wait_driver:s}){let a=e?e.find(i=>i.wait)?.wait?.kind:n==="running"?s:void 0;if(!(o>0))return a==="job"||a==="run"||a==="wait"?"other_job":a}function Fs(e){let{name:n,depends_on:o,state:s,reason:a,shards:i,done:l,duration:c}=e,m=Zp(e),d=e.items?.find(p=>p.wait)?.waiting_cause;if(m)return{name:n,depends_on:o,state:"waiting",detail:L(m),note:d&&go(d)};if(s==="skipped")return{name:n,depends_on:o,state:s,detail:a,note:a};if(e.marked_done)return{name:n,depends_on:o,state:s,detail:r(`Marked as done
标记为完成`)};let u=c&&G(Le(c));return{name:n,depends_on:o,state:s,detail:i>1?`${A(l)} / ${A(i)}`:u}}function gc({id:e,job:n}){let{namespace:o,name:s}=be(e),a=C("/v1/runs",{namespace:o,job:s,state:"running,succeeded,failed,cancelled",per_page:20}),i=x(n?a:null,{on:["run"],job:e}).data?.items??[],l=h("run")||i[0]?.id,c=x(l?fe(l,"",{brief:!0}):null,b=>({on:["run"],run:l,every:b?.state==="running"?700:void 0})),m=c.data,d=m?.tasks?.map(Fs),u=new Map(d?.map(b=>[b.name,b])),p=h("run")&&m?m.version:n?.version,y=p===m?.version?d:n?.spec?.tasks.map(({name:b,depends_on:v,driver:w})=>({...u.get(b)??{name:b,detail:w},depends_on:v}));if(!y)return t(J,{children:r(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)});let g=i.length>0&&t(f,{children:[m&&m.version!==n?.version&&t("span",{class:"muted",children:r(`States are from a run of version {version}
状态来自版本 {version} 的运行`,{version:String(m.version)})}),t(X,{id:m?.id}),t("select",{"aria-label":r(`Run
运行`),value:h("run"),onChange:b=>W(N({run:b.currentTarget.value})),children:[t("option",{value:"",children:r(`Latest run
最近一次运行`)}),i.map(b=>t("option",{value:b.id,children:[It(O(Mt(b)),Z(e))," · ",L(uo(b))]},b.id))]})]});return t(P,{title:r(`Tasks
任务`),actions:g,children:[t(ie,{of:c}),t(hr,{tasks:y,shape:`${p??0} ${y.length}`,linkOf:b=>m&&u.has(b.name)?Se(m.id,{task:b.name}):Fe(e,"source")})]})}function Kp({id:e,block:n}){let o={expr:n.cron,tz:n.timezone},[s,a]=e.split("/"),i=C("/v1/cron",{...o,namespace:s,job:a,n:1,lang:se.value}),l=x(n.cron?i:null).data?.words,c=u=>u&&t(S,{at:u,job:e}),m=n.blackout?.map(({cron:u,duration:p,from:y,to:g},b)=>t("div",{children:u?r(`{cron} for {duration}
{cron}，持续{duration}`,{cron:u,duration:bt(p)}):[c(y)," – ",c(g)]},b)),d=n.cron&&t(f,{children:[l," ",t("a",{class:"mono",href:C("/ui/cron",{...o,job:e}),children:n.cron})]});return t(ne,{rows:[[r(`Cron
Cron`),d],[r(`Every
间隔`),bt(n.every)],[r(`First time
首次时间`),n.from],[r(`Only on
仅限日期`),n.only_on&&[n.only_on,n.otherwise&&`otherwise = ${n.otherwise}`].filter(Boolean).join(", ")],[r(`Specific times
单次时间`),n.at?.length],[r(`Time zone
时区`),n.timezone??"UTC"],[r(`Parameters
参数`),n.params&&t(ct,{of:n.params})],[r(`Jitter
随机延迟`),bt(n.jitter)],[r(`Overlap
重叠策略`),n.overlap&&L(n.overlap)],[r(`Start deadline
启动期限`),bt(n.start_deadline)],[r(`From
从`),c(n.not_before)],[r(`Until
至`),c(n.not_after)],[r(`Blackouts
禁止时段`),m]]})}function Xp({id:e,shift:n}){let{kind:o,from:s,to:a,affected:i,times:l,timezone:c}=n,m={from:s,to:a,zone:Fr(c),date:Et(De(Date.parse(n.at),c).slice(0,10),{month:"long",day:"numeric"})},d=o==="gap"?l.length>0?r(`The clock change skips a scheduled time. The job runs right after the change:
作业的计划时间落在被跳过的时段内，将在其后立即运行：`):r(`The clock change skips a scheduled time, and the job does not run for it.
作业的计划时间落在被跳过的时段内，不会运行。`):l.length>0?r(`A scheduled time occurs twice. The job runs at:
作业的计划时间会出现两次，实际运行于：`):r(`A scheduled time occurs twice, and the job does not run for it.
有一个计划时间出现两次，作业不会为它运行。`);return t("li",{"data-shift":o,children:[t(R,{state:i?"late":"none",children:L(o)}),t("div",{children:[o==="gap"?r(`On {date} the clocks of {zone} go forward from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨快到 {to}。`,m):r(`On {date} the clocks of {zone} go back from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨回到 {to}。`,m)," ",i?d:r(`No scheduled time is affected.
不影响此作业。`)," ",t("span",{class:"spaced",children:l.map(u=>t(S,{at:u,job:e},u))})]})]})}function yc(e){let n=a=>e.reduce((i,l)=>i+(l[a]??0),0),[o,s]=[n("excluded"),n("blackout")-n("excluded")];return[r(`due {n} time|due {n} times
计划 {n} 次`,{n:n("count")}),s>0?r(`{n} in a blackout
{n} 次在禁止时段内`,{n:s}):"",o>0?r(`{n} excluded by the calendar
{n} 次被日历排除`,{n:o}):""].filter(Boolean)}var wc=e=>[Et(e.date,{dateStyle:"full"}),...yc([e])].join(" · "),bc={ArrowLeft:-1,ArrowRight:1,ArrowUp:-7,ArrowDown:7};function Yp({calendar:{days:e,changes:n},chosen:o,today:s}){let a=Math.max(...e.map(d=>d.count)),i=Array.from({length:12},(d,u)=>e.filter(({date:p})=>Number(p.slice(5,7))===u+1)),l=Array.from({length:7},(d,u)=>Et(`2024-01-0${u+1}`,{weekday:"narrow"})),c=d=>{let u=o&&d.key in bc?e[e.indexOf(o)+(bc[d.key]??0)]:void 0;u&&(d.preventDefault(),Te({day:u.date}),d.currentTarget.querySelector(`[value="${u.date}"]`)?.focus())},m=(d,u)=>{let p=n.find(({date:b})=>b===d.date),y=[d.count-d.blackout>a/2?"due most":d.count>d.blackout&&"due",d.blackout>0&&"hatched",p&&"shift"],g=wc(d)+(p?` · ${L(p.kind)}`:"");return t("button",{value:d.date,class:y.filter(Boolean).join(" "),style:u===0?{gridColumnStart:new Date(d.date).getUTCDay()||7}:void 0,title:g,"aria-label":g,"aria-pressed":d===o,"aria-current":d.date===s?"date":void 0,tabIndex:d===o?0:-1,onClick:()=>Te({day:d.date}),children:u+1},d.date)};return t("div",{class:"year",onKeyDown:c,children:i.map((d,u)=>t("div",{class:"month",children:[t("h3",{children:d[0]&&Et(d[0].date,{month:"long"})}),l.map((p,y)=>t("small",{"aria-hidden":!0,children:p},y)),d.map(m)]},u))})}function ef({id:e,day:n}){let o=n.times??[];return t("div",{class:"day","aria-live":"polite",children:[t("strong",{children:wc(n)}),t("span",{class:"spaced",children:[o.map(({time:s,blackout:a,excluded:i})=>t("span",{class:a?"tag hatched":"tag",children:[t(S,{at:s,job:e})," ",a&&L(i?"calendar":"blackout")]},s)),n.count>o.length&&r(`and {n} more
另有 {n} 项`,{n:n.count-o.length})]})]})}function tf({id:e}){let n=De(oo.value,Z(e)).slice(0,10),o=xe("year")||Number(n.slice(0,4)),s=Ca.value==="job"?null:Z(),a=x(U(e,"/calendar",{year:o,tz:s}),{on:["job"],job:e,every:36e5}),i=(d,u)=>t("a",{class:"button icon-button",href:N({year:o+d,day:null}),"aria-label":u,title:u,children:t(ae,{name:d<0?"left":"right"})}),l=a.data?.days??[],c=l.find(({date:d})=>d===h("day"))??l.find(({date:d})=>d===n)??l[0],m=t(f,{children:[t("span",{class:"muted",children:[yc(l).join(" · ")," · ",r(`dates in {zone}
按 {zone} 日期`,{zone:Fr(a.data?.timezone??"")})]}),i(-1,r(`Previous year
上一年`)),i(1,r(`Next year
下一年`))]});return t(P,{title:o,actions:m,children:t(q,{of:a,children:d=>t(f,{children:[c&&t(ef,{id:e,day:c}),t(Yp,{calendar:d,chosen:c,today:n}),t("ul",{class:"legend card-foot","aria-label":r(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch day-due"})," ",L("due")]}),t("li",{children:[t("span",{class:"swatch hatched"})," ",l.some(u=>u.excluded)?r(`excluded by the calendar, or in a blackout
被日历排除，或在禁止时段内`):L("blackout")]}),t("li",{children:[t("span",{class:"swatch shift"})," ",r(`clock change
时钟调整`)]}),t("li",{children:r(`Past days are calculated from the current version. The ledger shows the actual outcomes.
过去的日期按当前版本推算，实际结果请见台账。`)})]}),t("ul",{class:"list shifts",children:d.changes.map(u=>t(Xp,{id:e,shift:u},`${u.at} ${u.timezone}`))}),d.notes?.map(u=>t(k,{tone:"info",children:u},u))]})})})}function vc({id:e,job:n}){let o=n?.spec?.schedules??[];return n?o.length===0?t(J,{children:r(`The job has no schedule. It is started manually, by a trigger, or after another job.
没有计划：由手动、触发器或上游作业启动。`)}):t(f,{children:[o.map((s,a)=>t("div",{class:"card padded",children:t(Kp,{id:e,block:s})},a)),t(tf,{id:e})]}):t(J,{children:r(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)})}function kc({id:e}){let n=h("form")==="json"?"json":"hcl",o=x(U(e,"/source",{version:xe("version")||null,form:n}),{on:["job"],job:e}),s=o.data,a=[["hcl",r(`Original source
应用时的原文`)],["json",r(`Effective settings
实际生效`)]];return t(P,{title:s?[r(`Version {version}
版本 {version}`,{version:String(s.version)}),s.file].filter(Boolean).join(" · "):r(`Source
源码`),actions:t(qe,{label:r(`Source
源码`),value:n,options:a,onChange:i=>W(N({form:i}))}),class:"source",children:t(q,{of:o,children:({text:i,verified:l})=>t(f,{children:[!l&&t(k,{tone:"info",children:r(`This source uses variables, so it cannot be compared with the job's effective settings.
此配置块使用了变量，无法与实际生效的内容核对。`)}),t(pn,{label:r(`Source
源码`),text:i})]})})})}var $e=(e="")=>Le(e)||0,vt=({of:e})=>e?t(f,{children:G($e(e))}):t(ye,{});function qn({of:e}){if(!e?.before)return t(ye,{});let n=Math.round(($e(e.usual)/$e(e.before)-1)*100),o=`${n<0?"−":"+"}${Math.abs(n)}%`;return e.slowdown?t(R,{state:"slow",children:[r(`{duration} slower
变慢 {duration}`,{duration:G($e(e.slowdown))})," ",t("span",{class:"trend-share",children:["(",o,")"]})]}):t("span",{class:"muted",children:o})}function gr(){return t("small",{class:"muted",children:r(`The last successes of the period are compared with the first. A task is slower if it consistently takes 25% and one second more.
比较该时段内最后几次与最初几次成功的耗时。耗时持续增加至少 25% 且至少一秒的任务视为变慢。`)})}var zn=["succeeded","failed","cancelled"],Wt=({from:e,to:n},o)=>(o-O(e))/(O(n)-O(e))*100;function Es(e,n){let[o,s,a]=[O(n.from),O(n.to),Yt(e.timezone)];return s-o<=xa?`${Dt(o,a)} ${De(o,a).slice(11,16)}`:s-o<2*Ta?Dt(o,a):`${Dt(o,a)} – ${Dt(s-1,a)}`}function br({job:e},{from:n,to:o}){return C("/ui/runs",{job:e.name,ns:e.namespace,from:n,to:o,state:zn.join(",")})}var Ds=(e,n)=>e.days.find(({from:o})=>o===n.from)?.runs??0;function Is(e,n){let{median:o,longest:s}=n;return[Es(e,n),r(`{n} run|{n} runs
{n} 次运行`,{n:Ds(e,n)}),...zn.map(a=>n[a]>0&&`${A(n[a])} ${L(a)}`),o&&r(`median {duration}
中位数 {duration}`,{duration:G($e(o))}),s&&r(`longest {duration}
最长 {duration}`,{duration:G($e(s))})].filter(Boolean).join(" · ")}function xc(e){let n=o=>Math.max(0,...e.map(s=>$e(s[o])));return Math.min(n("longest"),2*n("median")||1/0)||1}function nf(e,{from:n,to:o}){let s=Wt(e,O(n));return{left:`${s}%`,width:`${Wt(e,O(o))-s}%`}}var Tc=(e,n)=>`${Math.min($e(e)/n,1)*100}%`;function of({period:e,ceiling:n}){return t(f,{children:[t("span",{class:"trend-durations",children:[e.longest&&t("span",{class:"trend-longest",style:{height:Tc(e.longest,n)}}),e.median&&t("span",{class:"trend-median",style:{height:Tc(e.median,n)}})]}),t("span",{class:"trend-results",children:zn.map(o=>e[o]>0&&t("span",{class:Ie(o).tone,style:{flexGrow:e[o]}},o))})]})}function rf({trend:e}){let n=Yt(e.timezone),o=Ya(O(e.from),O(e.to),n,innerWidth<760?3:9);return t("div",{class:"trend-times","aria-hidden":!0,children:o.filter(({time:s})=>Wt(e,s)<90).map(({time:s,unit:a})=>t("span",{style:{left:`${Wt(e,s)}%`},children:a==="minute"?De(s,n).slice(11,16):Dt(s,n)},s))})}function sf(){return t("ul",{class:"legend","aria-label":r(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch trend-median"})," ",r(`Median of successes
成功耗时中位数`)]}),t("li",{children:[t("span",{class:"swatch trend-longest"})," ",r(`Longest
最长耗时`)]}),zn.map(e=>t("li",{children:[t("span",{class:`swatch trend-result ${Ie(e).tone}`})," ",L(e)]},e))]})}function Ms({trend:e,periods:n,label:o}){let[s,a]=_(),i=n.find(({from:m})=>m===s)??n.at(-1),l=xc(n),c=m=>{let d=[...m.currentTarget.querySelectorAll("a")],u=d.findIndex(g=>g===m.target),y={ArrowLeft:u-1,ArrowRight:u+1,Home:0,End:d.length-1}[m.key];y===void 0||m.altKey||(m.preventDefault(),d[y]?.focus())};return t("div",{class:"trend-chart",children:[t("div",{class:"trend-scale","aria-hidden":!0,children:[t("span",{children:G(l)}),t("span",{children:G(l/2)}),t("span",{children:"0"})]}),t("div",{class:"trend-plot",role:"group","aria-label":o,onKeyDown:c,children:n.map(m=>t("a",{href:br(e,m),style:nf(e,m),"aria-label":Is(e,m),tabIndex:m===i?0:-1,onFocus:()=>a(m.from),onPointerEnter:()=>a(m.from),children:t(of,{period:m,ceiling:l})},m.from))}),t(rf,{trend:e}),t("div",{class:"trend-foot",children:[t("span",{class:"trend-readout",children:i&&Is(e,i)}),t(sf,{})]})]})}function _c({trend:e,periods:n}){let o=Math.max(1,...n.map(({median:a})=>$e(a))),s=(a,i,l)=>{let c=Wt(e,O(a.from));return`M${c} ${i}v${-l}h${(Wt(e,O(a.to))-c)*.8}v${l}z`};return t("svg",{class:"trend-small",viewBox:"0 0 100 24",preserveAspectRatio:"none","aria-hidden":"true",children:[t("path",{d:n.map(a=>s(a,20,$e(a.median)/o*20)).join("")}),t("path",{class:"bad",d:n.map(a=>a.failed>0?s(a,24,3):"").join("")})]})}function Cc({trend:e,periods:n,label:o}){let s=[{title:r(`Period
时间范围`),width:220,cell:a=>Es(e,a)},{title:r(`Runs
运行`),cell:a=>t("a",{href:br(e,a),children:A(Ds(e,a))})},{title:r(`Median of successes
成功耗时中位数`),cell:({median:a})=>t(vt,{of:a})},{title:r(`Longest
最长耗时`),show:"minor",cell:({longest:a})=>t(vt,{of:a})},{title:r(`Successes
成功次数`),show:"minor",cell:({succeeded:a})=>A(a)},{title:r(`Failures
失败`),cell:({failed:a})=>A(a)},{title:r(`Cancellations
取消次数`),show:"minor",cell:({cancelled:a})=>A(a)}];return t(I,{label:o,columns:s,rows:n.toReversed(),keyOf:({from:a})=>a??"",empty:""})}z(["1 year","1 年"],["24 hours","24 小时"],["30 days","30 天"],["7 days","7 天"],["90 days","90 天"]);var Sc={name:"30d",title:"30 days",step:"day"},Rc=[{name:"1d",title:"24 hours",step:"hour"},{name:"7d",title:"7 days",step:"day"},Sc,{name:"90d",title:"90 days",step:"day"},{name:"365d",title:"1 year",step:"week"}],Pc=()=>Rc.find(({name:e})=>e===h("range"))??Sc;function yr(e){let{name:n,step:o}=Pc();return{from:`-${n}`,step:o,tz:e}}function wr(){return t(qe,{label:r(`Period
时间范围`),value:Pc().name,options:Rc.map(({name:e,title:n})=>[e,r(n)]),onChange:e=>W(N({range:e,row:null}))})}function Ac(e,n,o){let s=U(e,"/trend",{...yr(Z(e)),task:o});return x(n?s:null,{on:["run"],job:e,every:5*ao})}function af({id:e,trend:n}){let o=h("task"),s=!!o&&!!n.more_tasks&&!n.tasks.some(({name:u})=>u===o),a=Ac(e,s,o).data,i=s&&a||n,l=o?i.tasks.find(({name:u})=>u===o):i,c=o?r(`Task {task}
任务 {task}`,{task:o}):r(`Whole job
整个作业`),m=h("view")==="table"?Cc:Ms,d=t(f,{children:[o&&t("a",{href:N({task:null}),children:r(`Show the whole job
显示整个作业`)}),l?.change&&t("span",{class:"muted",children:r(`Usually takes {duration}
通常耗时 {duration}`,{duration:G($e(l.change.usual))})}),l?.change?.slowdown&&t(qn,{of:l.change}),t(qe,{label:r(`Show as
显示方式`),value:m===Ms?"":"table",options:[["",r(`Chart
图表`)],["table",r(`Table
表格`)]],onChange:u=>W(N({view:u}))})]});return t(P,{title:c,actions:d,class:"trend",children:l?.days.length?t(m,{trend:i,periods:l.days,label:r(`Durations and results
耗时与结果`)}):t(J,{children:o?r(`This task has not run in this period.
该任务在此时段内没有运行。`):r(`No run has ended in this period.
此时段内没有已结束的运行。`)})})}function lf({trend:e}){let n=(a,i,l)=>$e(l.change?.[a])-$e(i.change?.[a]),o=e.tasks.toSorted((a,i)=>n("slowdown",a,i)||n("usual",a,i)),s=[{title:r(`Task
任务`),cell:({name:a})=>t("a",{href:N({task:a}),title:a,children:a})},{title:r(`Difference
变化`),width:230,sorted:"descending",cell:({change:a})=>t(qn,{of:a})},{title:r(`Trend
趋势`),share:22,cell:({days:a})=>t(_c,{trend:e,periods:a})},{title:r(`At first
最初耗时`),width:100,show:"minor",cell:({change:a})=>t(vt,{of:a?.before})},{title:r(`Usually
通常耗时`),width:100,cell:({change:a})=>t(vt,{of:a?.usual})},{title:r(`Failures
失败`),width:90,show:"minor",cell:({days:a})=>A(a.reduce((i,{failed:l})=>i+l,0))}];return t(P,{title:r(`Tasks
任务`),actions:t(gr,{}),class:"trend-tasks",children:[t(I,{label:r(`Tasks
任务`),columns:s,rows:o,keyOf:({name:a})=>a,isCurrent:({name:a})=>a===h("task"),empty:""}),e.more_tasks&&t(k,{tone:"info",children:r(`Only {n} of the tasks are listed. Slower tasks are listed first.
仅列出 {n} 个任务，变慢的任务排在最前。`,{n:o.length})})]})}function Lc({id:e}){let n=Ac(e,!0);return t(f,{children:[t("div",{class:"filters",children:t(wr,{})}),t(ge,{of:n.data}),t(q,{of:n,children:o=>t(f,{children:[t(af,{id:e,trend:o}),o.tasks.length>0&&t(lf,{trend:o})]})})]})}function cf({of:{changed:e,changes:n}}){return e?t(f,{children:[t("p",{children:r(`This version is applied again as a new version. Your job file is not changed.
该版本将作为新版本再次应用。您的作业文件不会改变。`)}),n.length>0&&t(fn,{changes:n})]}):t(k,{tone:"info",children:r(`The job already has these settings, so a rollback changes nothing.
作业已经是这些设置，回滚不会带来任何更改。`)})}var Nc=(e,n)=>({verb:r(`Roll back to version {version}
回滚到版本 {version}`,{version:String(n)}),icon:"retry",body:t(Pa,{dryRun:U(e,"/rollback",{dry_run:!0}),body:{version:n},children:o=>t(cf,{of:o})}),targets:[{name:V(e),requires:nn(e,"apply"),perform:async()=>{let{changed:o}=await D("POST",U(e,"/rollback"),{version:n});if(!o)throw new ve(r(`Nothing was changed, and no version was created.
没有任何更改，也没有创建新版本。`))}}]});function Oc(e){let n=[],[o,s]=[0,0],a=-1;for(let i of e.split(`
`)){let l=/^@@ -(\d+)(?:,\d+)? \+(\d+)/.exec(i),c=i.slice(1).replace(/\r$/,"");if(l)a>=0&&n.push({changed:!1}),[o,s,a]=[Number(l[1]),Number(l[2]),n.length];else{if(a<0)continue;i.startsWith("-")?n.push({left:{line:o++,text:c},changed:!0}):i.startsWith("+")?(n[a++]??={changed:!0}).right={line:s++,text:c}:i.startsWith(" ")&&(a=n.push({left:{line:o++,text:c},right:{line:s++,text:c},changed:!1}))}}return n}var Js=2e3;function $c({side:e,change:n}){return t(f,{children:[t("td",{class:"number",children:e?.line}),t("td",{class:e?n:"absent",children:e?.text})]})}function mf({diff:e}){let n=Oc(e.unified);if(n.length+e.changes.length===0)return t(J,{children:r(`These versions are identical.
两个版本相同。`)});let o=({version:s})=>t(f,{children:[t("td",{class:"number"}),t("th",{scope:"col",children:r(`Version {version}
版本 {version}`,{version:String(s)})})]});return t(f,{children:[t("table",{class:"diff","aria-label":r(`Source
源码`),children:[t("thead",{children:t("tr",{children:[o(e.from),o(e.to)]})}),t("tbody",{children:n.slice(0,Js).map(({left:s,right:a,changed:i},l)=>t("tr",{children:[t($c,{side:s,change:i?"removed":""}),t($c,{side:a,change:i?"added":""})]},l))})]}),n.length>Js&&t(J,{children:r(`and {n} more
另有 {n} 项`,{n:n.length-Js})}),!e.verified&&t(k,{tone:"info",children:r(`The source of a version uses variables, so it cannot be compared with the job's effective settings. The attributes below are the effective settings.
配置块使用了变量，无法与实际生效的内容核对。下列属性为实际生效的内容。`)}),t(fn,{changes:e.changes})]})}function df({id:e,versions:n,deleted:o}){let[s=0]=n,a=xe("to")||s,i=xe("from")||(n.find(d=>d<a)??a),l=x(U(e,"/diff",{from:i,to:a})),c=(d,u,p)=>t("select",{name:d,"aria-label":u,value:p,onChange:y=>W(N({from:i,to:a,[d]:y.currentTarget.value})),children:n.map(y=>t("option",{value:y,children:r(`Version {version}
版本 {version}`,{version:String(y)})},y))}),m=t(f,{children:[c("from",r(`From
从`),i),"→",c("to",r(`To
到`),a),[...new Set([i,a])].filter(d=>o||d!==s).map(d=>t(F,{action:Nc(e,d)},d))]});return t(P,{title:r(`Changes
变更`),actions:m,children:n.length===1?t(J,{children:r(`This job has only one version.
目前只有一个版本。`)}):t(q,{of:l,children:d=>t(mf,{diff:d})})})}function uf({summary:e,rollback_of:n}){return[n&&r(`rollback to version {version}
回滚到版本 {version}`,{version:String(n)}),e].filter(Boolean).join(": ")}var pf=e=>[{title:r(`Version
版本`),width:160,cell:({version:n,deleted_at:o,deleted_by:s})=>t("span",{class:"spaced",children:[t("a",{href:N({to:n,from:null}),children:r(`Version {version}
版本 {version}`,{version:String(n)})}),o&&t("span",{title:Ae(s),children:t(R,{state:"deleted"})})]})},{title:r(`Applied
应用时间`),width:we,cell:n=>t(S,{at:n.created_at,job:e})},{title:r(`By
操作者`),cell:({by:n})=>n&&t(Yr,{of:n})},{title:r(`What changed
变更内容`),cell:n=>t(E,{text:uf(n),job:e})},{title:r(`File
文件`),show:"minor",width:170,cell:({version:n,file:o})=>t("a",{href:Fe(e,"source",{version:n}),title:o,children:o??r(`Source
源码`)})},{title:r(`Commit
提交`),show:"minor",width:160,cell:({commit:n})=>n&&t(E,{text:Zr(n)})}];function jc({id:e,job:n}){let o=x(U(e,"/versions"),{on:["job"],job:e});return t(q,{of:o,children:({items:s})=>t(f,{children:[t(ge,{of:o.data}),t(I,{label:r(`Versions
版本`),columns:pf(e),rows:s,keyOf:({version:a})=>String(a),isCurrent:({version:a})=>a===(xe("to")||s[0]?.version),empty:""}),t(df,{id:e,versions:s.map(({version:a})=>a),deleted:!n})]})})}z(["Backfills","回填"],["Graph","依赖图"],["History","历史"],["Logs","日志"],["Schedule","计划"],["Source","源码"],["Trends","趋势"],["Versions","版本"]);var Fc=[{name:"history",title:"History",View:Yl},{name:"trends",title:"Trends",View:Lc},{name:"graph",title:"Graph",View:gc},{name:"logs",title:"Logs",View:Ml},{name:"schedule",title:"Schedule",View:vc},{name:"backfills",title:"Backfills",View:Gl},{name:"versions",title:"Versions",View:jc},{name:"source",title:"Source",View:kc}];function ff({id:e,job:n}){let o=l=>l&&t("span",{class:"spaced",children:l.map(c=>t(rn,{id:c.includes("/")?c:`${n.namespace}/${c}`},c))}),s=!n.paused&&!n.shadow&&n.next&&t(f,{children:[t(S,{at:n.next,job:e})," · ",t(on,{at:n.next,job:e})]}),a=n.spec?.tasks.flatMap(({name:l,shards:c})=>typeof c?.max_failures=="number"?`${l}: ${c.max_failures}`:[]),i=n.paused&&t(f,{children:[t(S,{at:n.paused_at,job:e})," ",Ae(n.pause?.by)]});return t(ne,{rows:[[r(`Schedule
计划`),(n.schedules.length>0||!(n.after??n.triggers))&&t(Ga,{job:{...n,after:[],triggers:[]}})],[r(`Triggers
触发器`),n.triggers?.map(Ua).join(" · ")],[r(`Overlap applies per
重叠策略的分组参数`),n.spec?.overlap_by?.join(", ")],[r(`Limit of failed shards
失败分片上限`),a?.slice(0,10).join(", ")],[r(`Next
下次触发`),s],[n.next_delayed?.trigger==="repeat"?r(`Next repeat
下次循环`):r(`Delayed run
延迟运行`),n.next_delayed&&t("a",{href:Se(n.next_delayed.id),children:t(S,{at:n.next_delayed.not_before,job:e})})],[r(`Paused
暂停于`),i],[r(`Paused until
暂停至`),n.resumes_at&&t(S,{at:n.resumes_at,job:e})],[r(`Pause reason
暂停原因`),n.pause?.reason],[r(`Shadow mode
影子模式`),n.shadow&&r(`Scheduled times are recorded, but no run starts.
只记录计划时间，不启动运行。`)],[r(`Last success
上次成功`),t(S,{at:n.stats?.last_success_at,job:e})],[r(`Version
版本`),n.version],[gf(n.after_when),o(n.after)],[r(`Time zone
时区`),n.after&&n.schedules.length===0&&(n.spec?.timezone??r(`Inherited from the upstream run
继承自上游运行`))],[r(`Followed by
下游作业`),o(n.followed_by)],[r(`Shared with namespaces
共享给命名空间`),n.spec?.shared_with?.join(", ")],...Sl(n),[r(`Labels
标签`),n.labels&&t(ct,{of:n.labels,to:l=>C("/ui/jobs",{label:l})})]]})}function hf({id:e,tab:n}){let o=x(U(e,"",{lang:se.value}),{on:["job","run","fire"],job:e}),s=x(o.error?.status===404?U(e,"/versions"):null).data,a=Fc.find(({name:p})=>p===n);if(!a)return t(Sa,{});let i=o.data,l=i?[i]:[],{namespace:c,name:m}=be(e),d=i&&t(f,{children:[t(F,{primary:!0,action:mo(l),shortcut:"r"}),t(F,{action:i.paused?La(l):Aa(l)}),t(F,{action:Na(l)}),t(F,{action:xo({namespace:c,job:m},i.silence)}),!ke({to:"apply",namespace:c})&&t("a",{class:"button",href:C("/ui/edit",{job:e}),children:[t(ae,{name:"edit"}),r(`Edit
编辑`)]}),t(F,{action:Oa(l)})]}),u=i?t(wo,{job:i}):s&&t(R,{state:"deleted"});return t(j,{title:`${V(e)} · ${r(a.title)}`,heading:t(Pe,{id:e}),aside:u,actions:d,zone:Z(e),children:[!s&&t(ie,{of:o}),s&&t(k,{tone:"warn",children:[r(`This job has been deleted. Only its history is kept.
此作业已删除，仅保留其历史记录。`)," ",!ke({to:"apply",namespace:c})&&t("a",{href:Fe(e,"versions"),children:r(`Restore a version
恢复某个版本`)})]}),i?.description&&t("p",{class:"description",children:i.description}),i&&t(ff,{id:e,job:i}),i&&t(yl,{job:i}),i??s?t(f,{children:[t("nav",{class:"tabs","aria-label":r(`Views of the job
作业视图`),children:[Fc.map(p=>t("a",{href:Fe(e,p.name),"aria-current":p===a?"page":void 0,children:r(p.title)},p.name)),t("a",{class:"away",href:C("/ui/timeline",{ns:c,job:m}),children:r(`Timeline
时间线`)}),t("a",{href:ga(e),children:r(`Ledger
台账`)})]}),t(a.View,{id:e,job:i})]}):!o.error&&t(_e,{})]})}function gf(e){return e==="any"?r(`Runs after any of
上游作业（任一）`):e==="same_day"?r(`Runs for each day after
上游作业（同一天）`):r(`Runs after
上游作业`)}function bf(e){let n=typeof e=="string"&&/^(\s*[=+\-@＝＋－＠]|[\t\r\n])/.test(e)?`'${e}`:String(e??"");return/[",;\t\r\n]/.test(n)?`"${n.replaceAll('"','""')}"`:n}function Ec(e){return`\uFEFF${e.map(n=>`${n.map(bf).join()}\r
`).join("")}`}var yf=1e5;async function wf(e,{name:n,header:o,rowOf:s}){let{items:a,next_page_token:i,incomplete:l}=await Qa(e,yf),c=a.map(s),m=document.createElement("a");m.href=URL.createObjectURL(new Blob([Ec([o,...c])],{type:"text/csv"})),m.download=i?`${n}-newest-${c.length}.csv`:`${n}.csv`,m.click(),URL.revokeObjectURL(m.href),i&&Ke(r(`The file contains the newest {n} rows. Choose a shorter period to export the others.
文件包含最新的 {n} 行。其余请缩短时间范围后导出。`,{n:c.length})),l&&Ke(Xa(l))}function vr({address:e,format:n}){let[o,s]=_(!1);return t("button",{onClick:()=>{o||(s(!0),wf(e,n).catch(i=>Ke(Q(i).message)).finally(()=>s(!1)))},"aria-disabled":o,children:[t(ae,{name:"download"}),o?r(`Loading…
加载中…`):"CSV"]})}var kr=e=>lr(T(e),e.scheduled_at);function vf({outcome:e,result:n,scheduled_at:o,started_at:s}){return!e&&O(o)>he()?"committed":n??(e==="ran"&&s?"running":e)}function kf({fire:e}){let n=e.result==="succeeded"&&e.no_work;return t("span",{class:"spaced",children:[t(fo,{state:n?"skipped":vf(e),reason:n?"no_work":e.reason}),e.count!==void 0&&e.count>1&&t("a",{href:N({open:kr(e)}),children:["×",A(e.count)]}),t(Cs,{fire:e})]})}var xf=()=>[{title:r(`Due
计划时间`),width:ln(),cell:e=>t("a",{href:N({open:kr(e)}),children:t(S,{at:e.scheduled_at,job:T(e)})})},ho(),{title:r(`Outcome
结果`),width:290,ownLine:!0,cell:e=>t(kf,{fire:e})},{title:r(`Cause
原因`),least:200,ownLine:!0,cell:e=>t(Ct,{of:e,job:T(e)})},{title:r(`Duration
耗时`),width:90,show:"wide",cell:e=>t(Ye,{run:e})},{title:r(`Run
运行`),width:134,show:"minor",cell:e=>t(X,{id:e.run_id??e.healed_by})}],Dc=["scheduled_at","until","count","namespace","job","version","outcome","reason","result","started_at","ended_at","run_id","no_work","healed","healed_by","heal_result","undone"],Tf={name:"ledger",header:[...Dc,"cause"],rowOf:e=>[...Dc.map(n=>({count:1,...e})[n]),(e.failure??e.cause)?.text]},_f=["succeeded","failed","skipped","cancelled","ran","undecided"],Cf=[...ar,"lost"];function Sf(){let{job:e,q:n,label:o}=Be();return[On(),e,n&&`*${n}*`,...o].filter(Boolean).join(" ")||r(`All jobs
所有作业`)}function Rf(){let[e,n]=[h("outcome"),h("reason")];if(!(e&&e!=="skipped"))return n?ar.includes(n)?n:void 0:e?"":"undone"}function Pf({selection:e,rows:n}){let o=Rf();if(o!==void 0){let[s,a]=[Ze(h("from"),he()),Ze(h("to"),he())];return t(F,{action:ir(Be(),Sf(),Z(),{from:s,to:a,times:o})})}return!e.offered||!Jn(n).some(({targets:s})=>s.length>0)?null:t("button",{onClick:e.selectAll,children:r(`Select all to make up
全选以补跑`)})}function Af(){let e={...Be(),...Object.fromEntries(["outcome","reason","from","to"].map(a=>[a,h(a)]))},n=de("/v1/fires",e,{on:["fire","run"]}),o=Jt(n,n.address,kr),s=t(f,{children:[t($t,{selection:o,actions:Jn(o.rows)}),o.rows.length===0&&t(Pf,{selection:o,rows:n.rows??[]}),t(vr,{address:n.address,format:Tf})]});return t(j,{title:r(`Ledger
台账`),fill:!0,actions:s,children:[t(me,{children:[t(mt,{}),t(Je,{name:"outcome",label:r(`Outcome
结果`),all:r(`Any outcome
所有结果`),words:_f}),t(Je,{name:"reason",label:r(`Reason
原因`),all:r(`Any reason
所有原因`),words:Cf}),t(hn,{})]}),t(mn,{list:n,label:r(`Ledger
台账`),columns:xf(),keyOf:kr,selection:o,empty:r(`No due time matches the filter.
没有符合条件的记录。`)}),t(cr,{})]})}var Bs=5,qs=({names:e=[],labels:n})=>[e.join(", "),Ln(n).join(", ")].filter(Boolean).join(" · ");function Mc({request:e}){return t(ne,{rows:[[r(`Requested by
请求人`),e.requested_by?.map(Ae).join(", ")],[r(`Parameters
参数`),e.params&&Ln(e.params).map(n=>t("div",{children:t("code",{class:"command-line",children:n})},n))],[r(`Chosen nodes
所选节点`),e.nodes&&qs(e.nodes)],[r(`Approvers
审批人`),e.approvers?.join(", ")],[r(`Second person
双人复核`),e.exclude_starter&&r(`Whoever requested the run cannot approve it.
请求此运行的人不能批准它。`)]]})}function Ic(e,n,o,s){let a=s?!n.may_not_approve:n.may_reject,i=fe(e.id,`/tasks/${encodeURIComponent(o.task)}/${s?"approve":"reject"}`);return{verb:s?r(`Approve
批准`):r(`Reject
拒绝`),icon:s?"check":"cross",dangerous:!s,body:t(f,{children:[o.wait?.message&&t("p",{children:o.wait.message}),n.request&&t(Mc,{request:n.request}),t(B,{label:r(`Comment
备注`),name:"comment",maxLength:300})]}),targets:a?[{name:o.task,requires:{to:"operate",granted:!0},perform:l=>D("POST",i,{comment:M(l,"comment"),attempt:o.attempt.number})}]:[]}}var zs=e=>e.items?.find(n=>n.wait);function xr({run:e}){let n=s=>s.wait?.kind==="approval",o=(e.tasks??[]).flatMap(s=>{let a=zs(s);return a?[{task:s,shard:a}]:[]}).sort((s,a)=>Number(n(a.shard))-Number(n(s.shard)));return o.length===0?null:t(k,{tone:"info",children:[o.slice(0,Bs).map(({task:s,shard:a})=>t("div",{class:"wait",children:[t("p",{class:"spaced",children:[t("strong",{children:a.task}),t(E,{cause:a.waiting_cause&&{...a.waiting_cause,task:void 0},text:a.waiting,job:T(e)}),se.value==="zh"&&a.wait?.message&&t("q",{children:a.wait.message}),a.wait?.run_id&&t(X,{id:a.wait.run_id}),s.request&&t(f,{children:[t(F,{primary:!0,action:Ic(e,s,a,!0)}),t(F,{action:Ic(e,s,a,!1)})]})]}),s.request&&t(Mc,{request:s.request}),s.may_not_approve&&t("p",{children:r(`You cannot approve this: {why}
你不能批准：{why}`,{why:s.may_not_approve})})]},a.task)),o.length>Bs&&r(`and {n} more
另有 {n} 项`,{n:o.length-Bs})]})}z(["manual","手动"]);function Ws({run:e}){return e.delayed_until?t(R,{state:"delayed"}):t(R,{state:e.state==="pending"&&O(e.scheduled_at)>he()?"committed":uo(e)})}function Lf({run:e}){return t(f,{children:[e.side&&t(f,{children:[t("span",{class:"tag",title:Hs(),children:r(`side run
旁路运行`)})," "]}),e.idle?L("no_work"):(!e.side||(e.failure??e.cause??e.reason))&&t(Ct,{of:e,job:T(e)})]})}var Hs=()=>r(`This is a side run, because it was given other parameters or nodes. Its success starts no follower, satisfies no wait, and ends no other failure.
此运行使用了其他参数或节点，因此是旁路运行。它的成功不会启动后续作业，不满足任何等待，也不会结束其他失败。`),_n=()=>[{title:r(`Run
运行`),width:134,show:"minor",cell:e=>t(X,{id:e.id})},ho(),{title:r(`State
状态`),width:124,cell:e=>t(Ws,{run:e})},{title:r(`Due
计划时间`),width:ln(),cell:e=>t("a",{class:"quiet",href:Se(e.id),tabIndex:-1,children:t(S,{at:Mt(e),job:T(e)})})},{title:r(`Duration
耗时`),width:80,show:"minor",cell:e=>t(Ye,{run:e})},{title:r(`Started by
发起者`),width:102,show:"minor",cell:e=>t("span",{title:`${$n(e)}
${r(`Trigger
触发方式`)}: ${L(e.trigger)}`,children:$n(e)})},{title:r(`Nodes
节点`),width:120,show:"wide",cell:e=>t(_t,{names:e.nodes})},{title:r(`Cause
原因`),least:220,cell:e=>t(Lf,{run:e})}],Nf=()=>_n().filter(({title:e})=>e!==r(`State
状态`)).map(e=>e.title===r(`Cause
原因`)?{...e,least:300}:e),Jc={run:e=>e.id,namespace:e=>e.namespace,job:e=>e.job,version:e=>e.version,state:e=>e.state,trigger:e=>e.trigger,started_by:e=>e.started_by,approved_by:e=>e.approved_by?.join(", "),due_at:Mt,started_at:e=>e.started_at,ended_at:e=>e.ended_at,seconds:e=>e.started_at&&e.ended_at&&sn(e,0)/1e3,retries:e=>e.retries??0,nodes:e=>e.nodes?.join(" "),params:e=>e.params&&JSON.stringify(e.params),reason:e=>(e.failure??e.cause)?.text??e.reason,error_line:e=>e.error_line},Of={name:"runs",header:Object.keys(Jc),rowOf:e=>Object.values(Jc).map(n=>n(e))},$f=["state","trigger","node","from","to","by","failure_group"];function jf(){let e={...Be(),...Object.fromEntries($f.map(s=>[s,h(s)])),...h("state")==="failed"&&{state:"",failure_group:h("failure_group")||"any"}},n=de("/v1/runs",e,{on:["run"]}),o=Jt(n,n.address,s=>s.id);return t(j,{title:r(`Runs
运行`),fill:!0,actions:t(f,{children:[t($t,{selection:o,actions:[cn(o.rows),ko(o.rows)]}),t(vr,{address:n.address,format:Of})]}),children:[t(me,{children:[t(mt,{}),t(Ne,{name:"node",label:r(`Node
节点`)}),t(Je,{name:"state",label:r(`State
状态`),all:r(`Any state
所有状态`),words:["pending","running","succeeded","failed","cancelled"]}),t(Je,{name:"trigger",label:r(`Trigger
触发方式`),all:r(`Any trigger
所有触发方式`),words:["schedule","manual","after","notify","boot","path","call","job","delayed","repeat","heal","backfill"]}),t(hn,{}),t(Ne,{name:"by",label:r(`Period applies to
时段依据`),text:h("by")==="ended"?r(`End of the run
运行结束时间`):void 0}),t(Ne,{name:"failure_group",label:r(`Cause
原因`),text:h("failure_group")==="any"?r(`Failures
失败`):r(`One group of failures
一组失败`)})]}),t(mn,{list:n,label:r(`Runs
运行`),columns:h("state")==="failed"||h("failure_group")?Nf():_n(),keyOf:s=>s.id,selection:o,empty:r(`No run matches the filter.
没有符合条件的运行。`)})]})}var Vs={on:["run"],every:2e3};function Ff({id:e}){let n=x(U(e),{on:["job"],job:e}),o=n.data,s=o?.paused?"paused":o?.shadow?"shadow":void 0,a=o&&!(s&&ke({to:"operate",namespace:o.namespace}));return t("li",{"aria-busy":!o&&!n.error,children:[t("div",{children:[t("strong",{class:"name",children:t(Pe,{id:e})})," ",s&&t(R,{state:s}),o?.description&&t("p",{class:"muted",children:o.description}),t(ie,{of:n})]}),a&&t(F,{primary:!0,action:mo([o])})]})}var Ef=()=>_n().map(e=>e.title===r(`Job
作业`)?{...e,cell:n=>t("a",{class:"name",href:Se(n.id),children:t(Pe,{id:T(n)})})}:e),Df=20;function If({id:e}){let{data:n}=x(fe(e,"",{no_output:!0}),{...Vs,run:e,every:5e3});return n?.tasks?.some(o=>o.request&&!o.may_not_approve)?t("section",{class:"card padded stack approval",children:[t("h2",{children:[r(`Waiting for your approval
等待你的审批`),": ",t("a",{href:Se(e),children:V(T(n))})]}),t(xr,{run:n})]}):null}function Mf({namespace:e}){let n={namespace:e,started_by:Ee(e)?void 0:Qe.value?.name},o=x(C("/v1/runs",{...n,state:"pending,running",per_page:200}),Vs),s=x(C("/v1/runs",{...n,per_page:50}),Vs),a=o.data?.items.filter(c=>c.state==="running"&&c.started_by!==Qe.value?.name),i=c=>e==="*"?c:`${c} · ${e}`,l=[{title:i(r(`Active runs
进行中的运行`)),answer:o,rows:o.data?.items},{title:i(r(`Latest runs
最近的运行`)),answer:s,rows:s.data?.items.filter(c=>!ot(c))}];return t(f,{children:[a?.slice(-Df).map(({id:c})=>t(If,{id:c},c)),l.map(({title:c,answer:m,rows:d})=>t(P,{title:c,children:[t(ie,{of:m}),t(I,{tall:!0,label:c,columns:Ef(),rows:d??(m.error&&[]),keyOf:({id:u})=>u,empty:r(`There are no such runs.
没有此类运行。`)})]},c))]})}function Jf(){let e=Qe.value?.jobs??[],n=new Set(e.map(({namespace:o})=>o).filter(o=>!Ee()&&Ee(o)));return t(j,{title:r(`My jobs
我的作业`),children:[e.length===0?t(J,{children:r(`Your token or your groups name no jobs.
你的令牌或用户组未指定任何作业。`)}):t("ul",{class:"card own-jobs",children:e.map(T).map(o=>t(Ff,{id:o},o))}),[...n,"*"].map(o=>t(Mf,{namespace:o},o))]})}var Us=["draining","maintenance","standby"],Bc=(e,n)=>e.map(({name:o})=>({name:o,requires:{to:"administer"},perform:async s=>D("PUT",Gt(o,"/status"),n(s))})),Wn=(e,n=1/0)=>({verb:r(`Drain
排空`),icon:"pause",dangerous:!0,body:t(f,{children:[t("p",{children:r(`The node gets no new tasks. Tasks that have not started move to other nodes.
节点不再接收新任务，尚未启动的任务将转移到其他节点。`)}),e.filter(o=>o.status==="ready"&&!o.no_jobs).length>=n&&t(k,{tone:"warn",children:r(`No node would be left to run tasks, so no job could start.
将没有节点可接收任务，任何作业都无法启动。`)}),e.some(o=>o.needed_for_quorum)&&t(k,{tone:"warn",children:r(`If you stop this node now, the cluster loses its quorum and starts no jobs.
如果现在停止此节点，集群将失去法定人数，无法启动任何作业。`)}),t(B,{name:"deadline",label:r(`Deadline
截止期限`),placeholder:"30m",hint:r(`Tasks that are still running after this time are stopped and restarted on other nodes. Leave empty to let them finish.
届时仍在运行的任务将被终止并在其他节点启动。留空则等待其结束。`)}),t(Re,{name:"force",label:r(`Stop running tasks immediately
立即终止运行中的任务`)}),t(le,{name:"status",label:r(`Node status
显示状态`),options:Us.map(o=>[o,L(o)])})]}),targets:Bc(e.filter(o=>o.status!=="left"),o=>({status:Us.find(s=>s===M(o,"status")),deadline:tn(o,"deadline","30m"),force:o.has("force")}))}),Hn=e=>({verb:r(`Return to service
重新启用`),icon:"play",body:t("p",{children:r(`The node gets new tasks again.
节点将重新接收任务。`)}),targets:Bc(e.filter(n=>[...Us,"faulty"].includes(n.set_status)),()=>({status:"ready"}))});async function Bf({name:e,labels:n={}},o){let s=$a(M(o,"labels").split(`
`).map(l=>l.trim()).filter(Boolean)),a=Object.entries(s).filter(([l,c])=>n[l]!==c),i=Object.keys(n).filter(l=>!Object.hasOwn(s,l));a.length+i.length>0&&await D("POST",Gt(e,"/labels"),{set:Object.fromEntries(a),remove:i})}var qc=e=>({verb:r(`Edit labels
编辑标签`),icon:"edit",body:t("label",{class:"field",children:[r(`Labels
标签`),t("textarea",{name:"labels",class:"mono",rows:6,spellcheck:!1,autofocus:!0,defaultValue:Ln(e.labels).join(`
`)}),t("small",{children:r(`Write one key=value on each line. Work that has been placed stays where it is.
每行写一个 key=value。已分配的任务保持在原节点。`)})]}),targets:e.worker&&e.status!=="left"?[{name:e.name,requires:{to:"administer"},perform:n=>Bf(e,n)}]:[]});var zc=(e,n)=>M(e,n)?Number(M(e,n)):void 0;async function Wc(e,n){let o=Ea(n),s={script:M(n,"command"),nodes:o,all_nodes:!o,user:jt(n,"user"),timeout:tn(n,"timeout","5m"),max_parallel:zc(n,"parallel"),max_failures:zc(n,"failures")};return D("POST",C(e,{namespace:jt(n,"namespace")}),s)}var qf=async e=>t(Da,{plan:await Wc("/v1/commands/plan",e)}),Gs=e=>({verb:r(`Run a command
运行命令`),icon:"play",body:t("div",{class:"stack",onKeyDown:n=>n.key==="Enter"&&n.preventDefault(),children:[t(B,{name:"command",class:"mono",label:r(`Command
命令`),hint:r(`A shell runs it once on each node. It is recorded in the audit log.
由 shell 在每个节点上运行一次。命令会记入审计日志。`),required:!0,autofocus:!0,spellcheck:!1}),t(Fa,{candidates:n=>C("/v1/nodes",{q:n,per_page:ja+1}),initial:e}),t(Tt,{dryRun:qf}),t("div",{class:"field-grid",children:[t(B,{name:"namespace",label:r(`Namespace
命名空间`),defaultValue:Xt(),required:!0}),t(B,{name:"user",label:r(`Run as user
运行用户`)}),t(B,{name:"timeout",label:r(`Timeout per node
每个节点的超时`),placeholder:"5m"}),t(B,{name:"parallel",type:"number",min:1,label:r(`Nodes at a time
同时运行的节点数`),placeholder:r(`All
全部`)}),t(B,{name:"failures",type:"number",min:0,label:r(`Failures to tolerate
允许的失败数`),placeholder:r(`All
全部`)})]})]}),targets:[{name:"",requires:{to:"apply"},perform:async n=>W(Se((await Wc("/v1/commands",n)).id))}]});var zf=e=>[2,10,50].filter(n=>e>=n).length;function Hc(){let e=x("/v1/nodes/rtt",{on:["node"],every:1e4});return t(P,{title:r(`Round trips, in milliseconds
往返时延（毫秒）`),children:t(q,{of:e,children:({nodes:n,rtt_ms:o,regions:s})=>t("div",{class:"round-trips",tabIndex:0,role:"group","aria-label":r(`Round trips, in milliseconds
往返时延（毫秒）`),children:[t("table",{children:[t("thead",{children:t("tr",{children:[t("td",{}),n.map(a=>t("th",{scope:"col",children:a},a))]})}),t("tbody",{children:n.map((a,i)=>t("tr",{children:[t("th",{scope:"row",children:a}),o[i]?.map((l,c)=>t("td",{class:"ticking","data-shade":l===null||i===c?void 0:zf(l),children:i!==c&&(l?.toFixed(l<10?1:0)??t(ye,{}))},c))]},a))})]}),t("p",{class:"spaced",children:s.map(({regions:a,rtt_ms:i})=>t("span",{class:"tag ticking",children:[a.join(" ↔ ")," ",i.toFixed(1)]},a.join()))})]})})})}var Vc=["region","label","version"],Gc=e=>({region:r(`Region
区域`),label:r(`Label
标签`),version:r(`Version
版本`)})[e];function Wf({by:e,name:n}){return n?e==="version"?t("span",{title:n,children:n}):t("a",{class:"name",href:Ft({region:null,label:null,[e]:n}),title:n,children:n}):t(ye,{})}function Uc({by:e,name:n,states:o,n:s}){if(s===0)return t(f,{children:"0"});let a=t(R,{state:o.at(-1)??"",children:A(s)});return e==="version"||!n?a:t("a",{href:Ft({q:null,region:null,label:null,[e]:n,state:o.join()}),children:a})}var Hf=e=>[{title:Gc(e),cell:({name:n})=>t(Wf,{by:e,name:n})},{title:r(`Ready
就绪`),width:130,cell:({ready:n,nodes:o})=>`${A(n)} / ${A(o)}`},{title:r(`Unreachable
失联`),width:120,cell:({name:n,unreachable:o})=>t(Uc,{by:e,name:n,states:["suspect","down"],n:o})},{title:r(`Faulty
故障`),width:100,show:"minor",cell:({name:n,faulty:o})=>t(Uc,{by:e,name:n,states:["faulty"],n:o})},{title:r(`Out of service
已停用`),width:110,show:"minor",cell:n=>A(n.out_of_use)},{title:r(`Running
运行中`),width:90,show:"minor",cell:({running:n})=>A(n)},{title:r(`Load
负载`),width:240,cell:({load:n,capacity:o})=>t(Ue,{used:n,limit:o})}];function Qc({summary:e}){let n=Vc.find(i=>i===h("by"))??"region",o=r(`Workers: {ready} of {n} ready
工作节点：共 {n} 个，{ready} 个就绪`,{ready:e.workers.ready,n:e.workers.nodes}),s=Vc.map(i=>[i,Gc(i)]),a=e[`${n}s`];return t(P,{title:o,class:"worker-totals",actions:t(qe,{label:r(`Group by
分组方式`),value:n,options:s,onChange:i=>Te({by:i})}),children:[t(I,{label:o,columns:Hf(n),rows:a,keyOf:({name:i})=>i,empty:r(`None yet.
暂无。`)}),e.truncated&&a.length>=100&&t(k,{tone:"info",children:r(`Only the 100 largest groups are shown.
仅显示最大的 100 个分组。`)})]})}z(["leader","主节点"],["worker","工作节点"]);var _r={on:["node","leader"],every:1e3},Cr=(e={})=>x(C("/v1/nodes/summary",e),{on:["node"],every:3e3}),Sr=e=>e&&e.servers.ready_for_jobs+e.workers.ready_for_jobs,Tr=e=>e.worker?r(`worker
工作节点`):e.leader?r(`leader
主节点`):e.voter?r(`voter
投票者`):r(`non-voter
无投票权`),Qs=({region:e,zone:n})=>[e,n].filter(Boolean).join(" / ");function Zs({node:e}){if(!e.lease_until)return t(ye,{});let n=O(e.lease_until)-he();return n>0?t("span",{class:"ticking",children:G(n)}):t(R,{state:"down",children:r(`expired
已过期`)})}function Ks({node:e}){let n=Le(e.clock_offset??"");return Number.isNaN(n)?t(ye,{}):t("span",{class:"ticking",children:(n<=-.5?"−":"+")+G(n)})}var Xs=({node:e})=>e.no_jobs?t(f,{children:r(`no jobs
不运行作业`)}):t(Ue,{used:e.load,limit:e.capacity});function Zc({total:e=0,available:n=0}){return e?t(Ue,{used:e-n,limit:e,text:`${Math.round((1-n/e)*100)}%`}):t(ye,{})}function Ys({node:{name:e,fault:n,set_status:o,measured:s}}){return!n||o!=="faulty"&&!s?.probe?.error?null:t(k,{tone:"bad",children:r(`Tasks fail to start on node {node}: {why}
节点 {node} 无法启动任务：{why}`,{node:e,why:n.reason})})}var Xc=()=>[{title:r(`Node
节点`),cell:({name:e})=>t("a",{class:"name",href:Pn(e),title:e,children:e})},{title:r(`Status
状态`),width:130,cell:e=>t(R,{state:e.status})},{title:r(`Role
角色`),width:84,cell:e=>e.leader?t("strong",{children:Tr(e)}):Tr(e)},{title:r(`Load
负载`),width:180,cell:e=>t(Xs,{node:e})},{title:r(`Running
运行中`),width:80,show:"minor",cell:e=>A(e.running)},{title:r(`Memory
内存`),width:150,show:"wide",cell:({measured:e})=>t(Zc,{total:e?.memory_total,available:e?.memory_available})},{title:r(`Disk
磁盘`),width:150,show:"wide",cell:({measured:e})=>t(Zc,{total:e?.disk_total,available:e?.disk_available})},{title:r(`Lease
租约`),width:116,show:"minor",cell:e=>t(Zs,{node:e})},{title:r(`Clock
时钟偏差`),width:90,show:"wide",cell:e=>t(Ks,{node:e})},{title:r(`Region
区域`),show:"minor",cell:e=>Qs(e)||t(ye,{})},{title:r(`Version
版本`),show:"minor",cell:({version:e})=>t("span",{title:e,children:e})}],Kc="/v1/nodes?role=server&per_page=1000",Yc=[{to:"administer"},{to:"apply"}],Vf=100,Uf=["ready","suspect,down","faulty","draining","maintenance","standby","left"];function Gf({summary:e}){let{q:n,label:o}=Be(),s={q:n,label:o,region:h("region").trim(),state:h("state")},a=Cr(s).data?.workers,i=C("/v1/nodes",{role:"worker",...s,page_token:h("page"),per_page:Vf}),l=x(i,_r),c=Jt(l,i,({name:u})=>u,Yc),m=l.data?.next_page_token,d=l.data?.items.length??0;return t(P,{title:r(`Workers
工作节点`),class:"workers",actions:t(f,{children:[t($t,{selection:c,actions:[Wn(c.rows,Sr(e)),Hn(c.rows)]}),c.rows.length>0&&t(F,{action:Gs(c.rows.map(({name:u})=>u))})]}),children:[t(me,{children:[t(gt,{name:"q",label:r(`Filter by name
按名称筛选`),main:!0}),t(gt,{name:"region",label:r(`Region
区域`)}),t(gt,{name:"label",label:r(`Label: key=value
标签：键=值`)}),t(Je,{name:"state",label:r(`Status
状态`),all:r(`Any state
所有状态`),words:Uf})]}),t(ie,{of:l}),t(I,{label:r(`Workers
工作节点`),columns:Xc().filter(({title:u})=>u!==r(`Role
角色`)),rows:l.data?.items??(l.error&&[]),outdated:l.of!==i,keyOf:({name:u})=>u,selection:c,empty:r(`No worker matches.
没有符合条件的工作节点。`)},i),t("div",{class:"pager",children:[d>0&&a&&t("span",{children:r(`Showing {shown} of {n} worker|Showing {shown} of {n} workers
显示 {shown} 个，共 {n} 个工作节点`,{shown:d,n:a.nodes+a.left})}),m&&t("a",{href:N({page:m}),children:r(`Next page
下一页`)}),h("page")&&t("a",{href:N({page:null}),children:r(`First page
第一页`)})]})]})}function Qf(){let e=x(Kc,_r),n=Cr().data,o=Jt(e,Kc,({name:s})=>s,Yc);return t(j,{title:r(`Nodes
节点`),actions:t(f,{children:[t($t,{selection:o,actions:[Wn(o.rows,Sr(n)),Hn(o.rows)]}),t(F,{action:Gs(o.rows.map(({name:s})=>s))})]}),children:[t(ie,{of:e}),e.data?.items.map(s=>t(Ys,{node:s},s.id)),t(I,{label:r(`Nodes
节点`),columns:Xc(),rows:e.data?.items??(e.error&&[]),keyOf:({name:s})=>s,selection:o,empty:""}),n&&n.workers.nodes+n.workers.left>0&&t(f,{children:[t(Qc,{summary:n}),t(Gf,{summary:n})]}),t(Hc,{})]})}function Zf({error:{kind:e,namespace:n,job:o,text:s,fix:a,since:i,more:l}}){return t(k,{tone:"warn",children:[t("div",{class:"spaced",children:[t("strong",{children:L(e)}),t(S,{at:i}),n&&o&&t(Xe,{id:T({namespace:n,job:o})})]}),t("div",{children:dt(s)}),t("div",{children:r(`Suggested fix: {fix}
建议的处理方法：{fix}`,{fix:a})}),l&&t("div",{children:r(`Further errors of this kind: {more}
另有 {more} 个同类错误`,{more:l})})]})}function em({total:e,available:n}){return t(Ue,{used:e-n,limit:e,text:`${En(e-n)} / ${En(e)}`})}var ea=(e=[])=>e.length>0&&e.map(n=>t("div",{children:n},n)),tm=({job:e,task:n,node:o,error:s})=>`${e}/${n} · ${s??o}`;function Kf({node:{name:e,fault:n,measured:o,quarantined:s}}){let a=x(s?Gt(e,"/details"):null,{on:["node","run"]}).data,i=o?.probe;return!n&&!s?null:t("div",{class:"card padded",children:t(ne,{rows:[[r(`Failed starts
失败的启动`),ea([...new Set(n?.failed.map(tm))])],[r(`Successful starts on other nodes
其他节点上成功的启动`),ea([...new Set(n?.worked?.map(tm))])],[r(`Latest probe
最近一次探测`),n&&i?.fault===n.index&&(i.error??L("succeeded"))],[r(`Quarantined tasks
已隔离的任务`),ea(a?.quarantined.map(({job:l,task:c,reason:m})=>`${l}/${c} · ${m}`))]]})})}function Xf({node:e}){let n=e.measured,o=e.status_set_at&&t(f,{children:[L(e.set_status)," · ",t(S,{at:e.status_set_at})," ",Ae(e.status_set_by)]});return t(f,{children:[t("div",{class:"card padded",children:t(ne,{rows:[[r(`Load
负载`),t(Xs,{node:e})],[r(`Processors
处理器`),n&&t(Ue,{used:n.average,limit:n.cores,text:`${n.average.toFixed(2)} / ${n.cores}`})],[r(`Memory
内存`),n&&t(em,{total:n.memory_total,available:n.memory_available})],[r(`Disk
磁盘`),n&&t(em,{total:n.disk_total,available:n.disk_available})]]})}),t(ne,{rows:[[r(`Role
角色`),Tr(e)],[r(`Status
状态`),o],[r(`Deadline
截止期限`),e.evict_at&&t(S,{at:e.evict_at})],[r(`Last contact
最近联系`),t(on,{at:e.last_contact})],[r(`Lease
租约`),t(Zs,{node:e})],[r(`Clock
时钟偏差`),t(Ks,{node:e})],[r(`Log index
日志索引`),!e.worker&&e.applied_index&&t("span",{class:"ticking",children:A(e.applied_index)})],[r(`Address
地址`),e.http],[r(`Join token
加入令牌`),e.enrollment?.token],[r(`Namespaces
命名空间`),e.enrollment?.namespaces.join(", ")],[r(`Region
区域`),Qs(e)],[r(`Version
版本`),[e.version,e.os,e.arch].filter(Boolean).join(" · ")],[r(`Joined
加入时间`),t(S,{at:e.joined_at})],[r(`Last crash
最近一次崩溃`),e.crashes&&t(S,{at:e.crashes.at(-1)})],[r(`Certificate expiry
证书到期时间`),n?.findings?.expiries?.map(({subject:s,until:a})=>t("div",{children:[t(S,{at:a})," ",t("small",{children:s})]},s))],[r(`Labels
标签`),e.labels&&t(ct,{of:e.labels})]]}),n?.disk_nearly_full&&t(k,{tone:"warn",children:n.output_cut?r(`The disk is full: output of jobs is not stored.
磁盘已满，作业输出不再保存。`):r(`The disk is nearly full.
磁盘即将写满。`)}),n?.backup_error&&t(k,{tone:"warn",children:r(`The node's last backup failed: {why}
最近一次备份失败：{why}`,{why:n.backup_error})}),n?.findings?.errors?.map((s,a)=>t(Zf,{error:s},a))]})}function Yf({node:e}){let n=x(C("/v1/runs",{namespace:"*",node:e,per_page:50}),{on:["run"]});return t(P,{title:r(`Latest runs
最近的运行`),actions:t("a",{href:C("/ui/runs",{node:e}),children:r(`All
全部`)}),children:[t(ge,{of:n.data}),t(q,{of:n,children:({items:o,incomplete:s})=>t(I,{label:r(`Latest runs
最近的运行`),columns:_n(),rows:o,keyOf:({id:a})=>a,empty:s?r(`None of the stored records match.
已保存的记录中没有匹配项。`):r(`None yet.
暂无。`)})})]})}function eh({name:e}){let n=x(Gt(e,"/details"),_r),o=Cr().data,s=n.data?.node,a=n.error?.status===404?{data:{}}:n,i=s?[s]:[],l=t(f,{children:[t(F,{primary:!0,action:Hn(i)}),s&&t(F,{action:qc(s)}),s&&t(F,{action:xo({node:s.name},s.silence)}),t(F,{action:Wn(i,Sr(o))})]});return t(j,{title:s?.name??e,aside:s&&t(f,{children:[t(R,{state:s.status}),t(Ka,{silence:s.silence})]}),actions:l,children:t(q,{of:a,children:()=>s?t(f,{children:[t(Ys,{node:s}),t(Kf,{node:s}),t(Xf,{node:s}),t(di,{node:s.name}),t(Yf,{node:s.name})]}):t(k,{tone:"bad",children:r(`There is no node {node}.
节点 {node} 不存在。`,{node:e})})})})}function th({outcome:e,signal:n,exit_code:o,error:s="",error_line:a,note:i,late_result:l,idle_timeout:c}){let m=c&&r(`stopped because it printed nothing for {duration} (idle_timeout)
因 {duration} 内没有任何输出而被停止（idle_timeout）`,{duration:c}),u=(e==="failed"||e==="not_yet"||e==="skipped")&&!s?n?r(`killed by {signal}
被信号 {signal} 终止`,{signal:n}):r(`exit code {code}
退出码 {code}`,{code:String(o)}):s,p=a&&!u.includes(a)?`${a} (${u||L(e??"")})`:u,y=l&&!l.counted?r(`its node reported later: {outcome}
所在节点事后报告：{outcome}`,{outcome:L(l.outcome??"")}):"";return[m,p,y,i].filter(Boolean).join("; ")}var nh=e=>!!(e.node||e.started_at);function oh(e,n){let o=e.shards>1||n.name?`${e.name}/${n.name??n.shard}`:e.name,s=n.wait?"waiting":n.state,i=[...n.past??[],...nh(n.attempt)?[n.attempt]:[]].map(d=>{let p=!d.node&&d.outcome==="succeeded"?n.reason:d.outcome?th(d):n.waiting;return{key:`${e.name} ${n.shard} ${d.number}`,name:o,task:e,shard:n,attempt:d,state:d.outcome??s,result:s,why:p?.length?p:d.placed??"",cause:d.outcome?void 0:n.waiting_cause}}),l=i.at(-1)?.state===s,c=i.length===0||["pending","skipped","succeeded"].includes(n.state);if(l||!c)return i;let m=n.waiting??n.reason??"";return[...i,{key:`${e.name} ${n.shard}`,name:o,task:e,shard:n,state:s,result:s,why:m,cause:n.waiting_cause}]}function Rr({tasks:e=[]}){return e.flatMap(n=>{let o=new Set(n.items?.filter(({state:g})=>g==="skipped").map(({name:g})=>g)),a=(n.left_out??[]).filter(g=>!o.has(g)).map(g=>{let b=`${n.name}/${g}`;return{key:b,name:b,task:n,state:"skipped",result:"skipped",counts:!0,why:r(`no shard: the node was unreachable, faulty or outdated when the task started
没有分片：任务启动时该节点无法访问、有故障或版本过旧`)}}),i=n.marked_done?r(`Marked as done
标记为完成`):n.reason??"",l={key:n.name,name:n.name,task:n,state:n.state,result:n.state,counts:!0,why:i};if(!n.items?.length)return[l];let c=n.state==="skipped"&&!n.skipped,m=n.state==="failed"?n.shards-n.items.length:0,d=n.not_reached?` (${n.not_reached.slice(0,20).join(", ")}${n.not_reached.length>20?", …":""})`:"",u=m>0?[{...l,counts:!1,why:r(`Shards that were not started: {n}
未启动的分片：{n} 个`,{n:m})+d}]:[],p=n.items.map(g=>oh(n,g));return c||n.marked_done?[...[...p.flat(),...a].map(g=>({...g,result:n.state,counts:!1})),l]:[...p.flatMap(g=>g.map(b=>b===g.at(-1)?{...b,counts:!0}:b)),...a,...u]})}var kt=({attempt:e})=>!!(e?.started_at&&e.node),Cn=({task:e,shard:n})=>n?.child_run_id??e.child_run_id;function Pr(e){let n=e.filter(kt),o=n.find(({shard:a,task:i})=>a?.state==="failed"&&!i.marked_done)?.shard;return n.findLast(({shard:a})=>a===o)??e.find(a=>a.counts&&a.result==="failed")??n.find(({state:a})=>a==="running")??n.at(-1)??e.findLast(Cn)}function nm(e,n,o="",s=""){let a=e.filter(i=>i.task.name===n&&(o===""||i.shard?.shard===Number(o)));return s!==""?a.find(i=>i.attempt?.number===Number(s)):(o===""?Pr(a):a.findLast(kt))??a.at(-1)}function om(e,n){let o=e.toSorted((c,m)=>c.from-m.from),s=o[0]?.from??0,a=[],i=s;for(let{from:c,to:m}of o)c>i&&a.push({from:i,to:c}),i=Math.max(i,m);let l=a.sort((c,m)=>m.to-m.from-(c.to-c.from)).slice(0,n);return c=>l.reduce((m,{from:d,to:u})=>m-Math.max(Math.min(c,u)-d,0),c-s)}var rh=250,rm=500;function sm({attempt:{run:e,task:n,shard:o,attempt:s},grep:a,running:i,zone:l,onChoose:c}){let[m,d]=_();if(te(()=>{let b=new AbortController,v=setTimeout(()=>{Yo({run:e,task:n,shard:o,attempt:s},{grep:a,ignore_case:!0},rm,b.signal).then(w=>b.signal.aborted||d({grep:a,found:w}),w=>b.signal.aborted||d({grep:a,error:Q(w).message}))},rh);return()=>{clearTimeout(v),b.abort()}},[e,n,o,s,a,i]),m?.grep!==a)return t(_e,{});if(!m.found)return t(k,{tone:"bad",children:m.error});let{lines:u,limited:p,missing:y}=m.found,g=Xo({grep:a,ignore_case:!0});return t("div",{class:"matches",children:[t("small",{role:"status",children:[p?r(`The first {count} matching lines
前 {count} 个匹配的行`,{count:rm}):r(`Matching lines: {count}
匹配的行数：{count}`,{count:u.length}),y&&` · ${r(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:y})}`]}),u.map(b=>t("button",{class:b.stream,onClick:()=>c(b),children:[t("span",{class:"stamp",children:b.time&&De(Date.parse(b.time),l).slice(11,19)}),t(er,{line:b.text,pattern:g})]},`${b.stream} ${b.offset}`))]})}var tt=18,sh=3;function ah(e,{rows:n,unwrapped:o,chosenAt:s},a){let i=e.chosenAt<0?sh*tt:e.chosenAt*tt-e.scrolled;if(s>=0&&i>-tt&&(e.chosenAt<0||i<e.height)){let u=a<e.height?Math.max(a-2*tt,0):i;return s*tt-Math.min(i,u)}let l=e.unwrapped===o?0:Math.min(2,e.rows.length-1),c=Math.max(Math.floor(e.scrolled/tt),l),m=e.rows[c],d=m?jl(n,m):-1;return d<0?0:e.scrolled+(d-c)*tt}function am(e,{rows:n,unwrapped:o,chosenAt:s},a){let i=H({rows:[],unwrapped:[],chosenAt:-1,scrolled:0,height:0}),{height:l}=an(e);return!a&&n!==i.current.rows&&(i.current.scrolled=e.current?.scrollTop??0),ue(()=>{let[c,m,d]=[e.current,i.current,{rows:n,unwrapped:o,chosenAt:s}];!c||m.rows===n&&m.chosenAt===s&&m.height===l&&!a||(c.scrollTop=a?c.scrollHeight:ah(m,d,l),i.current={...d,scrolled:c.scrollTop,height:l},c.dispatchEvent(new Event("scroll")))},[e,n,o,a,s,l]),i}var ih=400;function lh({buffer:e},{loaded:n,complete:o},s){let{behind:a}=e.extent;return s.leap??!n?s.leap??"end":s.nearTop&&e.endsFirst.above?"older":(s.following||s.nearBottom)&&(a>0||!o)?"newer":void 0}function im(e,n,o){let[s,a]=_({reads:0,loaded:!1,complete:!1}),i=H(!1),l=lh(e,s,n),{running:c,following:m}=n;return te(()=>{if(!l||i.current)return;let d=async()=>{i.current=!0;let y={loaded:!0,error:void 0,...l!=="older"&&{complete:!c}};try{typeof l=="object"?await e.toLine(l):l==="newer"?await e.newer(m):await e[{start:"toStart",end:"toEnd",older:"older"}[l]](),l!=="older"&&l!=="newer"&&o()}catch(g){y={error:Q(g).message}}i.current=!1,a(g=>({...g,...y,reads:g.reads+1}))},u=l==="newer"&&c&&(m||e.buffer.extent.behind===0),p=setTimeout(()=>{d()},s.error?en:u?ih:0);return()=>clearTimeout(p)},[e,l,c,m,s,o]),s}var ch=/\x1b\[[0-9;?]*[A-Za-z]|[^]/gu,mh=/^[ -~]*$/;function dh(e,n,o){for(let s=0;s<e.text.length;s+=n)o.push({...e,start:s,text:e.text.slice(s,s+n)})}function uh(e,n,o,s){let a={start:0,colors:"",width:0},i="",l=c=>s.push({...e,start:a.start,text:a.colors+e.text.slice(a.start,c)});for(let{0:c,index:m}of e.text.matchAll(ch)){if(c.startsWith("\x1B[")){c.endsWith("m")&&(i=c==="\x1B[0m"?"":i+c);continue}let d=c>=" "&&c<="~"?1:o(c);a.width>0&&a.width+d>n&&(l(m),a={start:m,colors:i,width:0}),a.width+=d}l(e.text.length)}function lm(e,n,o){let s=[];for(let a of e)mh.test(a.text)?a.text.length>n?dh(a,n,s):s.push(a):uh(a,n,o,s);return s}z(["off","已关闭"]);var Vn=ha("wrap",["on","off"],"off"),ph=103,fh=10,hh=8.5;function gh(e){let n=document.createElement("canvas").getContext("2d");if(!n)return;let{fontSize:o,fontFamily:s}=getComputedStyle(e);n.font=`${o} ${s}`;let a=n.measureText("0").width,i=new Map([["	",hh]]);return{column:a,widthOf:c=>{let m=i.get(c)??n.measureText(Go(c)).width/a;return i.set(c,m),m}}}function cm(e,n){let{width:o}=an(e),s=Vn.value==="on"&&o>0?e.current:null,a=pe(()=>s&&gh(s),[s]),i=a?Math.max(Math.floor((o-ph)/a.column),fh):0;return pe(()=>a?lm(n,i,a.widthOf):n,[n,i,a])}z(["off","已关闭"]);var ta=100;function bh({row:e,next:n,zone:o,chosen:s}){let{stream:a,piece:i,start:l,time:c,text:m}=e;return t(f,{children:[t("div",{class:a,"aria-current":s||void 0,children:[t("span",{class:"stamp",children:c>0&&i===0&&!l&&De(c,o).slice(11,19)}),t("bdi",{children:t(At,{text:m})})]}),Vn.value==="on"&&!n?.start&&t("br",{})]})}function mm({attempt:e,job:n,searchesJob:o,running:s,title:a,actions:i,line:l="",children:c}){let[m]=_(()=>new Zo(e)),[d,u]=_(()=>$l(l)),[p,y]=_(!d),[g,b]=_(d),[v,w]=_(""),$=H(null),{rows:Y,extent:re}=m.buffer,ee=cm($,Y),Ce=pe(()=>d&&!g?Fl(ee,d,v):-1,[ee,d,g,v]),{top:it,bottom:Ht,first:He,last:Rn}=bo($,ee.length,tt),Lt=p?ee.length<ta:it<ta,Me=am($,{rows:ee,unwrapped:Y,chosenAt:Ce},p),Vt=Ut(()=>{Me.current.rows=[],Me.current.chosenAt=-1,b(void 0)},[Me]),Nt=im(m,{running:s,following:p,nearTop:Lt,nearBottom:Ht>ee.length-ta,leap:g},Vt),oe=({currentTarget:ce})=>{let Zn=ce.scrollHeight-ce.scrollTop-ce.clientHeight<tt/2;!Zn&&ce.scrollTop<Me.current.scrolled&&y(!1),Zn&&ce.scrollTop>Me.current.scrolled&&re.behind===0&&y(!0),Me.current.scrolled=ce.scrollTop},je=ce=>{y(ce==="end"),u(typeof ce=="object"?ce:void 0),b(ce)},Ve=Z(n),xt=h("regexp")==="true",$r=Vn.value==="on",da=`${e.task}/${e.shard} #${e.attempt}`,Am=re.before===0&&m.buffer.ranges.some(ce=>ce.first>0);return t("section",{class:"card log","aria-label":r(`Log of {attempt}
{attempt} 的日志`,{attempt:da}),children:[t("div",{class:"card-head",children:[t("h2",{children:a}),t("div",{class:"actions",children:[t("small",{children:En(re.size)}),t("input",{type:"search","aria-label":r(`Search the output
搜索输出`),placeholder:r(`Search the output
搜索输出`),maxLength:200,spellcheck:!1,autocomplete:"off",value:v,onInput:ce=>w(ce.currentTarget.value)}),t("button",{class:"mono","aria-pressed":xt,"aria-label":r(`Regular expression
正则表达式`),title:r(`Regular expression
正则表达式`),onClick:()=>Te({regexp:!xt}),children:".*"}),t("button",{"aria-pressed":$r,title:r(`Wrap long lines
长行自动换行`),onClick:()=>Vn.value=$r?"off":"on",children:r(`Wrap
换行`)}),t("button",{onClick:()=>je("start"),children:r(`Start
开头`)}),t("button",{"aria-pressed":p,onClick:()=>je("end"),children:s?r(`Follow
跟随`):r(`End
末尾`)}),t("a",{class:"button icon-button",href:ua(In(e)),download:`${e.run}-${e.task}-${e.shard}-${e.attempt}.log`,"aria-label":r(`Download
下载`),title:r(`Download
下载`),children:t(ae,{name:"download"})}),i]})]}),c,Nt.error&&t(k,{tone:"bad",children:Nt.error}),m.missing&&t(k,{tone:"warn",children:r(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:m.missing})}),Am&&it===0&&t(k,{tone:"info",children:r(`The beginning was dropped: the task printed more than its output_limit.
输出超过 output_limit，开头部分已丢弃。`)}),v&&o&&t("a",{class:"search-all",href:Fe(n,"logs",{grep:v,regexp:xt,ignore_case:!0}),children:r(`Search all runs of this job
搜索此作业的所有运行`)}),v&&t(sm,{attempt:e,grep:Ko({text:v,regexp:xt}),running:s,zone:Ve,onChoose:je}),t("div",{class:$r?"lines wrapped":"lines",ref:$,tabIndex:0,role:"group","aria-label":da,onScroll:oe,children:[t("div",{style:{height:`${ee.length*tt}px`,paddingTop:`${He*tt}px`},children:ee.slice(He,Rn).map((ce,Zn)=>t(bh,{row:ce,next:ee[He+Zn+1],zone:Ve,chosen:tr(ce,ee[Ce])},`${ce.stream} ${ce.offset} ${ce.piece} ${ce.start??0}`))}),!Nt.loaded&&!Nt.error&&t(_e,{}),Nt.loaded&&ee.length===0&&t(J,{children:s?r(`There is no output yet. The program may be buffering it.
尚无输出。程序可能会缓冲输出，直到积累更多内容或结束。`):r(`There is no output.
没有输出。`)})]})]})}function yh(e){let{outcome:n,output_bytes:o,call:s}=e.attempt??{};return!!Cn(e)||kt(e)&&(!n||n==="lost"||!!o||!!s)}function na(e,n,o){let s=H(void 0),a=s.current?.scope===o?s.current.key:void 0,i=a===n?.key?n:e.find(c=>c.key===a),l=i&&yh(i)?i:n;return s.current={scope:o,key:l?.key},l}var wh=3,Sn=e=>e.map((n,o)=>t("code",{children:n},o)),dm=e=>e&&Sn(Object.entries(e).map(([n,o])=>`${n}=${o}`));function um({list:{first:e=[],total:n,dropped:o}}){if(o)return t("span",{class:"muted",children:r(`No longer kept
已不再保留`)});let s=r(`{n} item|{n} items
{n} 个条目`,{n});return n<=wh?t(f,{children:n===0?s:Sn(e)}):t("details",{children:[t("summary",{children:s}),Sn(e),n>e.length&&r(`and {n} more
另有 {n} 项`,{n:n-e.length})]})}function pm({run:e,one:{task:n,shard:o}}){let s=fe(e.id,`/tasks/${encodeURIComponent(n.name)}/values`,{shard:o?.shard}),a=x(Ee(e.namespace)||e.command?null:s),{shard_items:i,shard_range:l,call_params:c,output:m,items:d}=a.data??{},u=o?.name===l||i?.total===1&&o?.name===i.first?.[0];return t("div",{class:"values",tabIndex:0,role:"group","aria-label":r(`Parameters and output
参数和输出`),children:[t(ie,{of:a}),t(ne,{rows:[[r(`Shard number
分片编号`),o?.name&&!n.per_node&&String(o.shard)],[n.per_node?r(`Node
节点`):r(`Shard name
分片名称`),o?.name&&!u&&Sn([o.name])],[r(`Items of the shard
分片的条目`),i&&t(um,{list:i})],[r(`Range of the shard
分片的范围`),l&&Sn([l])],[r(`Parameters of the run
运行的参数`),dm(e.params)],[r(`Parameters of the called run
被调用运行的参数`),dm(c)],[r(`Output
输出`),m?Sn([m]):n.unread],[r(`Items in the output
输出中的条目`),d&&t(um,{list:d})]]})]})}var oa=4,Un=()=>document.querySelector(".logs")?.scrollIntoView({block:"nearest"});function vh(e){let n=ht("task").slice(0,oa).flatMap((o,s)=>nm(e,o,ht("shard")[s],ht("attempt")[s])??[]);return n.length>0?[...new Set(n)]:[Pr(e)??[]].flat()}function fm(e,n){let o=vh(n),[s]=o,a=JSON.stringify([e.id,e.retries,ht("task"),ht("shard"),ht("attempt")]),i=na(n,s,a);return!i||i===s||o.length>1?{shown:o}:{shown:[i],newer:s}}function Gn(e){let n=e.length>1?e.filter(o=>o.attempt):e;return N({task:n.map(({task:o})=>o.name),shard:n.flatMap(({shard:o})=>o?String(o.shard):[]),attempt:n.flatMap(({attempt:o})=>o?String(o.number):[]),line:null})}var ra=e=>!e.command&&!Ee(e.namespace);function kh({one:e,href:n}){return t("a",{class:"button newer-log",href:n,children:[r(`Switch to
切换到`)," ",t(Bt,{name:e.name,number:e.attempt?.number})," ",t(R,{state:e.state})]})}function xh({id:e,caller:n,others:o,children:s}){let{data:a}=x(fe(e,"",{no_output:!0}),m=>({on:["run"],run:e,every:m&&ot(m)?1500:void 0})),i=a?Rr(a):[],l=Pr(i),c=na(i,l,String(a?.retries));return!a||!c||!(kt(c)||Cn(c))?t(f,{children:s}):t(hm,{run:a,one:c,others:o,caller:n,newer:l===c?void 0:l},c.key)}function hm({run:e,one:n,others:o,caller:s,newer:a}){let{task:i,shard:l,attempt:c,state:m}=n,d=s?`${s.name} › ${n.name}`:n.name,u=t(f,{children:[t(Bt,{name:d,number:c?.number}),t(R,{state:m}),s&&t(X,{id:e.id})]}),p=t(f,{children:[a&&t(kh,{one:a,href:s?Se(e.id):Gn([a])}),o.length>0&&t("a",{class:"button icon-button",href:Gn(o),"aria-label":r(`Close
关闭`),title:r(`Close
关闭`),children:t(ae,{name:"cross"})})]}),y=Cn(n),g=s?.values??t(pm,{run:e,one:n},`${i.state} ${y??""}`);if(!l||!c||!kt(n)){let w=t(P,{title:u,actions:p,children:[g,t(J,{children:[t("p",{children:i.wait_driver?r(`This task starts no process, so it has no log.
此任务不启动进程，因此没有日志。`):r(`The task has not started, so there is no log.
尚未启动，因此没有日志。`)}),y&&t("p",{children:[r(`Called run
被调用的运行`)," ",t(X,{id:y})]}),n.why&&t(E,{cause:n.cause,text:n.why,job:T(e)})]})]});return y?t(xh,{id:y,caller:{name:d,values:g},others:o,children:w},y):w}let b={run:e.id,task:i.name,shard:l.shard,attempt:c.number},v=o.length===0&&!s?h("line"):"";return t(mm,{attempt:b,job:T(e),searchesJob:ra(e),running:!c.outcome,title:u,actions:p,line:v,children:g},v)}function Th({one:{name:e,attempt:n}}){return n?.call?.executor?t(ne,{rows:[[r(`Task
任务`),`${e} #${n.number}`],[r(`Executor
执行器`),n.call.executor],[r(`Log ID
日志 ID`),t("code",{children:n.call.log_id})]]}):null}function _h(){let e=new AbortController,n=new MutationObserver(Un);n.observe(document.querySelector("main")??document,{childList:!0,subtree:!0}),e.signal.addEventListener("abort",()=>n.disconnect());for(let o of["wheel","pointerdown","keydown"])addEventListener(o,()=>e.abort(),{signal:e.signal});return Un(),()=>e.abort()}function gm({run:e,shown:n,newer:o}){let s=h("line");return te(()=>s?_h():void 0,[s]),t(f,{children:[n.map(a=>t(Th,{one:a},a.key)),t("div",{class:"logs",children:n.map(a=>t(hm,{run:e,one:a,others:n.filter(i=>i!==a),newer:o},a.key))})]})}function bm({progress:{percent:e,message:n}}){let o=Math.floor(e);return t("span",{title:n,children:[t("span",{class:"meter",role:"progressbar","aria-label":r(`Reported progress
任务报告的进度`),"aria-valuenow":o,children:t("span",{class:"track",style:{width:"40px",marginBottom:"1px"},children:t("span",{class:"busy",style:{width:`${e}%`}})})})," ",o,"% ",n]})}function Ch({one:{attempt:e,state:n},axis:o}){if(!e?.started_at)return null;let s=l=>Math.min(Math.max(o.offsetOf(l)/o.length,0),1)*100,[a,i]=[s(O(e.started_at)),s(O(e.ended_at)||1/0)];return t("div",{class:"gantt",children:t("span",{class:Ie(n).tone,style:{left:`${a}%`,width:`${i-a}%`}})})}function Sh({attempt:e}){if(!e?.started_at)return[];let n=O(e.started_at);return[{from:n,to:O(e.ended_at)||(e.outcome?n:1/0)}]}function Rh({task:e,why:n}){let o=e.state==="waiting"?e.depends_on:void 0;return n||(o?.length?r(`after {job}
在 {job} 之后`,{job:o.slice(0,5).join(", ")+(o.length>5?", …":"")}):"")}var Ph=24,sa=100;function Ah(e,n,o){let s=c=>[...new Set(c.flatMap(({attempt:m})=>m?.node||[]))],a=pe(()=>s(e),[e]),i=a.length>sa?s(e.slice(n,o+1)).slice(0,sa):a,l=x(i.length>0&&!Ee()?C("/v1/nodes",{id:[...i].sort().join()}):null,{on:["node"]});return new Map(l.data?.items.map(({id:c,name:m})=>[c,m]))}function Ar(e,n,o){let s=o&&t(Za,{href:N({sort:n}),children:e});return{title:e,head:s,sorted:o!==n?void 0:n==="duration"?"descending":"ascending"}}function ym({run:e,tries:n,rows:o,order:s,shown:a}){let[[i,l],c]=_([0,sa]),m=Ut((w,$)=>c([w,$]),[]),d=Ah(o,i,l),u=pe(()=>n.flatMap(Sh),[n]),p=pe(()=>om(u,e.retries??0),[u,e.retries]),y={offsetOf:p,length:Math.max(p(O(e.ended_at)||oo.value),1)},g=u.length>0&&t("span",{class:"gantt-axis",children:[t("span",{children:"0"}),t("span",{children:G(y.length)})]}),b=pe(()=>n.some(({attempt:w})=>w?.call),[n]),v=[{...Ar(r(`Task
任务`),"shard",s),least:200,text:({name:w,attempt:$})=>li(w,$?.number),cell:w=>t("a",{href:Gn([w]),onClick:Un,"aria-current":a.includes(w)||void 0,children:t(Bt,{name:w.name,number:w.attempt?.number})})},{...Ar(r(`State
状态`),"state",s),width:164,cell:({state:w})=>t(R,{state:w})},{...Ar(b?r(`Executor or node
执行器或节点`):r(`Node
节点`),"node",s),width:b?190:100,show:"minor",cell:({attempt:w,shard:$})=>w?.call?.executor&&!Ee(e.namespace)?t("a",{href:C("/ui/executors",{ns:e.namespace,app:w.call.app}),title:w.call.executor,children:w.call.executor.replace(/^http:\/\/|\/$/g,"")}):t(_t,{names:[d.get(w?.node??"")??(w?.node===$?.attempt.node?$?.node_name:void 0)]})},{title:r(`Timeline
时间线`),show:"minor",head:g||void 0,cell:w=>t(Ch,{one:w,axis:y})},{...Ar(r(`Duration
耗时`),"duration",s),width:96,show:"minor",cell:({attempt:w})=>w?.outcome&&!w.ended_at?t(ye,{}):t(Ye,{run:w})},{title:r(`Details
详情`),least:240,cell:w=>{let $=w.attempt===w.shard?.attempt&&!w.shard?.waiting&&w.shard?.progress;if($)return t(bm,{progress:$});let Y=w.attempt===w.shard?.attempt&&(w.shard?.child_run_id??w.task.child_run_id),re=Rh(w);return t(f,{children:[Y&&t(X,{id:Y})," ",(re||!Y)&&t(E,{cause:w.cause,text:re,job:T(e)})]})}},{title:r(`Show this log beside the others
并排显示此日志`),head:t(yo,{children:r(`Show this log beside the others
并排显示此日志`)}),width:48,cell:w=>kt(w)&&!a.includes(w)&&t("a",{class:"button icon-button plain pin",onClick:Un,href:Gn([...a.slice(0,oa-1),w]),"aria-label":r(`Show this log beside the others
并排显示此日志`),title:r(`Show this log beside the others
并排显示此日志`),children:t(ae,{name:"split"})})}];return t(I,{label:r(`Attempts
尝试`),tall:n.length<=Ph,columns:v,rows:o,onRange:m,keyOf:({key:w})=>w,isCurrent:w=>a.includes(w),empty:r(`No task or shard matches the filter.
没有符合条件的任务或分片。`)})}var aa=["state","shard","duration","start","node"],Lh=10,Lr=({task:e})=>e.shards>1,Nr=e=>e.length>Lh||e.some(Lr);function Nh(e){let n=new Map(e.flatMap(({shard:o})=>o?.node_name?[[o.attempt.node,o.node_name]]:[]));return({attempt:o})=>o?.call?.executor??n.get(o?.node??"")??""}var Oh=new Intl.Collator("en",{numeric:!0});function $h(e,n,o){let s=he(),a=n==="node"?[...new Set(e.map(o))].sort(Oh.compare):[],i=new Map(a.map((m,d)=>[m,m?d:a.length])),l={shard:()=>0,state:({result:m})=>wt(m),duration:({attempt:m})=>m&&(m.ended_at||!m.outcome)?-sn(m,s):0,start:({attempt:m})=>O(m?.started_at)||Number.MAX_SAFE_INTEGER,node:m=>i.get(o(m))??0}[n];return e.map(m=>({one:m,rank:l(m)})).sort((m,d)=>m.rank-d.rank).map(({one:m})=>m)}function wm(e,{state:n,task:o,words:s,order:a}){let i=co(s),l=Nh(e),c=d=>`${d.name} ${d.shard&&Lr(d)?d.shard.shard:""} ${l(d)}`,m=e.filter(d=>!o||d.task.name===o).filter(d=>!n||d.counts&&d.result===n).filter(d=>i.length===0||Nn(c(d),i));return $h(m,a,l)}function Or(e){let n=new Map;for(let{result:s}of e.filter(a=>a.counts))n.set(s,(n.get(s)??0)+1);let o=s=>s==="succeeded"?-1:wt(s);return[...n].sort(([s],[a])=>o(s)-o(a))}z(["By node","按节点"],["By start time","按开始时间"],["By task and shard","按任务和分片"],["Failures first","失败优先"],["Longest first","耗时最长优先"]);var jh={state:"Failures first",shard:"By task and shard",duration:"Longest first",start:"By start time",node:"By node"};function Fh({tries:e,order:n,rows:o}){return t(me,{children:[t(gt,{name:"q",label:r(`Task, shard or node
任务、分片或节点`),main:!0}),t(Je,{name:"state",label:r(`State
状态`),all:r(`Any state
所有状态`),words:Or(e).map(([s])=>s)}),t("select",{name:"sort","aria-label":r(`Order
排序`),value:n,onChange:s=>W(N({sort:s.currentTarget.value})),children:aa.map(s=>t("option",{value:s,children:r(jh[s])},s))}),t(Ne,{name:"of",label:r(`Task
任务`)}),t("small",{role:"status",children:o<e.length&&r(`Rows: {rows} of {all}
{rows} / {all} 行`,{rows:o,all:e.length})})]})}function vm({run:e,tries:n,shown:o}){let s=Nr(n),[a,i,l]=[h("state"),h("of"),h("q")],c=aa.find(y=>y===h("sort"))??(s?"state":"shard"),m=pe(()=>wm(n,{state:a,task:i,words:l,order:c}),[n,a,i,l,c]),d=H(null),u=JSON.stringify([a,i,l,c]),p=H(u);return ue(()=>{p.current!==u&&d.current?.querySelector(".table")?.scrollTo(0,0),p.current=u},[u]),t("div",{ref:d,children:[(s||m.length<n.length)&&t(Fh,{tries:n,order:c,rows:m.length}),t(ym,{run:e,tries:n,rows:m,order:s?c:void 0,shown:o})]})}var Qn=20,km=e=>e.slice(0,Qn).join(", ")+(e.length>Qn?", …":"");function Eh({task:e,shards:n,run_id:o,for:s}){return`${(e&&n?r(`{n} shard of {task}|{n} shards of {task}
{task} 的 {n} 个分片`,{n,task:e}):e)??r(`steps that could not be checked
无法检查的步骤`)} (${s??o})`}var xm=e=>km(Object.values(e.unstarted??{}).flat().map(Eh));function Dh({plan:e}){let n=(...o)=>km(e.tasks.filter(({action:s})=>o.includes(s)).map(({name:s})=>s));return t(ne,{rows:[[r(`Kept
保留`),n("keep")],[r(`Marked as done
标记为完成`),n("mark_done")],[r(`Passed without running
未运行即跳过`),xm(e)],[r(`Will run
将运行`),n("continue","repeat","add")],[r(`Skipped or removed
跳过或移除`),n("skip","remove")],[r(`New workspace
新工作区`),e.new_workspace]]})}async function Ih(e,n){let o=s=>D("POST",fe(e.id,"/retry/plan"),s);try{return t(Dh,{plan:await o(n)})}catch(s){if(Q(s).status!==409||!n.mark_done||n.mark_unstarted)throw s;let a=await o({...n,mark_unstarted:!0}).then(xm,()=>"");if(!a)throw s;return t(k,{tone:"warn",children:r(`These steps never ran: {steps}. To run them, retry each called run, where you can mark the failed step as done, and then retry this run. To pass them without running, select the option above.
以下步骤从未运行：{steps}。若要运行它们，请先重试各个被调用的运行（可在其中将失败的步骤标记为完成），再重试本次运行。若要直接跳过，请勾选上方的选项。`,{steps:a})})}}function Mh({run:{tasks:e=[],cancelling:n}}){let o=["failed","cancelled","upstream_failed"].flatMap(a=>e.filter(i=>i.state===a&&i.wait_driver!=="approval"));if(o.length===0)return null;let s=r(`Mark as done, if you have done the work by hand
将已手动处理的任务标记为完成`);return t("div",{class:"field",role:"group","aria-label":s,children:[s,t("div",{class:"spaced",children:[o.slice(0,Qn).map(({name:a,shards:i,state:l})=>t(Re,{name:"done",value:a,label:i<=1?a:l==="failed"&&!n?r(`{task} (its failed shards)
{task}（失败的分片）`,{task:a}):r(`{task} (all {n} shards; with max_failures, only those that started)
{task}（全部 {n} 个分片；设置了 max_failures 时仅限已启动的分片）`,{task:a,n:i})},a)),o.length>Qn&&r(`and {n} more
另有 {n} 项`,{n:o.length-Qn})]}),o.some(a=>a.wait_driver==="job")&&t(Re,{name:"unstarted",label:r(`In the called runs, also pass the steps that never ran
同时跳过被调用运行中从未运行的步骤`)})]})}var Jh=e=>t("p",{children:r(`The run continues with version {to} instead of {from}.
此运行将使用版本 {to} 继续，而不是版本 {from}。`,{to:e.current_version??0,from:e.version})});function Tm({run:e}){let{job:n,version:o,current_version:s}=e,a=e.changed_jobs??(s?[{job:n,version:o,current_version:s}]:[]);if(a.length===0)return null;let i=ot(e)?r(`Continue with the current version
用当前版本继续`):r(`Retry with the current version
用当前版本重试`);return t(k,{tone:"warn",children:[t(Br,{jobs:a}),t("p",{children:r(`This uses the old version. To use the current one, choose “{action}” instead.
此操作使用旧版本。如需使用当前版本，请改选“{action}”。`,{action:i})})]})}function ia(e,n){let o=ei(e)&&(!n||!!e.changed_jobs),s=e.tasks?.filter(({state:c})=>c==="succeeded")??[],a=c=>({update:n,from_tasks:[M(c,"from")].filter(Boolean),mark_done:c.has("done")?c.getAll("done"):void 0,mark_unstarted:c.has("done")&&c.has("unstarted")||void 0}),i=c=>Ih(e,a(c)),l=c=>D("POST",fe(e.id,"/retry"),a(c));return{verb:n?r(`Retry with the current version
用当前版本重试`):r(`Retry
重试`),icon:"retry",body:t(f,{children:[t(ti,{}),n?t(Br,{jobs:e.changed_jobs??[]}):t(Tm,{run:e}),s.length>0&&t(le,{name:"from",label:r(`Also repeat a successful task and all tasks after it
同时重新运行一个已成功的任务及其下游任务`),options:[["",r(`(none)
（无）`)],...s.map(({name:c})=>[c,c])]}),t(Mh,{run:e}),t(Tt,{dryRun:i})]}),targets:o?[{...vo(e,""),perform:l}]:[]}}var _m=e=>({verb:r(`Continue with the current version
用当前版本继续`),icon:"retry",body:Jh(e),targets:ot(e)&&e.current_version?[vo(e,"/update")]:[]});function Cm(e){let n=e.tasks?.filter(a=>a.failed>0&&!a.marked_done)??[],o=async a=>{let i=M(a,"task"),l=n.find(({name:m})=>m===i)?.items,c=nt(a,"shards").map(m=>{let d=/^\d+$/.test(m)?Number(m):l?.find(({name:u})=>u===m)?.shard;if(d===void 0)throw new ve(r(`Task {task} has no shard named {shard}.
任务 {task} 没有名为 {shard} 的分片。`,{task:i,shard:m}));return d});await D("POST",fe(e.id,`/tasks/${encodeURIComponent(i)}/retry`),{shards:c})},s=n.some(a=>a.shards>1);return{verb:r(`Retry one task
重试单个任务`),icon:"retry",body:t(f,{children:[t("p",{children:r(`The failed shards of the task run again, followed by the tasks that depend on it.
该任务失败的分片将重新运行，随后运行其下游任务。`)}),t(Tm,{run:e}),t(le,{name:"task",label:r(`Task
任务`),options:n.map(({name:a})=>[a,a])}),s&&t(B,{name:"shards",label:r(`Shards
分片`),hint:r(`Numbers or names, separated by commas. Leave empty for all failed shards.
编号或名称，用逗号分隔。留空表示所有失败的分片。`)})]}),targets:n.length>0&&(e.tasks_total>1||s)?[{...vo(e,""),perform:o}]:[]}}var la=4;function Sm({tries:e,task:n}){let o=se.value==="zh"?"，":", ",s=n&&!n.marked_done&&n.state!=="skipped"?n.shards-(n.items?.length??0):0;return t("span",{class:"counts",children:[Or(e).map(([a,i],l)=>t(f,{children:[l>0&&o,t("a",{class:Ie(a).tone,href:N({state:a,of:n?.name,q:null,view:null}),"aria-current":h("state")===a&&h("of")===(n?.name??"")||void 0,children:[A(i)," ",L(a)]})]},a)),s>0&&`${o}${A(s)} ${L("not_started")}`]})}function Rm({tries:e}){let n=[...new Set(e.filter(a=>a.shard&&Lr(a)).map(({task:a})=>a))],o=n.sort((a,i)=>wt(a.state)-wt(i.state)).slice(0,la),s=e.some(({task:a})=>a!==o[0]);return t("ul",{class:"run-summary",children:[s&&t("li",{children:[o.length>0&&t("span",{class:"muted",children:r(`All tasks and shards
所有任务和分片`)}),t(Sm,{tries:e})]}),o.map(a=>t("li",{children:[t("span",{class:"muted",children:a.name}),t(Sm,{tries:e.filter(i=>i.task===a),task:a}),t("small",{children:a.duration?G(Le(a.duration)):a.started_at&&t(Ye,{run:a})})]},a.name)),n.length>la&&t("li",{class:"muted",children:r(`and {n} more
另有 {n} 项`,{n:n.length-la})})]})}var ca=20;function Bh({run:e}){let n=Object.entries(e.task_last_success??{});return t("span",{class:"spaced",children:[n.slice(0,ca).map(([o,s])=>t("span",{class:"tag",children:[o,": ",s?t(S,{at:s,job:T(e)}):r(`none yet
暂无`)]},o)),n.length>ca&&r(`and {n} more
另有 {n} 项`,{n:n.length-ca})]})}function qh({run:e}){let n=T(e);return t(ne,{rows:[[r(`Run
运行`),t("span",{class:"mono",children:e.id})],[r(`Command
命令`),e.command&&t("code",{class:"command-line",children:e.command})],[r(`Namespace
命名空间`),e.command&&e.namespace],[r(`Version
版本`),ra(e)&&t("a",{href:Fe(n,"source",{version:e.version}),children:e.version})],[r(`Trigger
触发方式`),L(e.trigger)],[r(`Started by
发起者`),e.started_by&&$n(e)],[r(`Requested by
请求人`),e.requested_by?.map(Ae).join(", ")],[r(`Chosen nodes
所选节点`),e.selection&&qs(e.selection)],[r(`Tasks on other nodes
在其他节点上运行的任务`),e.selection?.elsewhere?.join(", ")],[r(`Approved by
批准者`),e.approved_by?.join(", ")],[e.caller?r(`Called by
调用方`):r(`Upstream run
上游运行`),e.upstream_run_id&&t(X,{id:e.upstream_run_id})],[r(`Due
计划时间`),t(S,{at:Mt(e),job:n})],[r(`Time (run.time)
时间（run.time）`),e.run_time&&t(S,{at:e.run_time,job:n})],[r(`Previous success (run.last_success)
上次成功（run.last_success）`),e.last_success&&t(S,{at:e.last_success,job:n})],[r(`Previous success of each task (run.task_last_success)
各任务的上次成功（run.task_last_success）`),e.task_last_success&&t(Bh,{run:e})],[r(`Started
开始时间`),t(S,{at:e.started_at,job:n})],[r(`Duration
耗时`),t(Ye,{run:e})],[r(`Tasks finished
已结束任务`),e.tasks_total>1&&`${A(e.tasks_done)} / ${A(e.tasks_total)}`],[r(`Workspace
工作区`),e.workspace_node&&t(_t,{names:[e.workspace_node]})],[r(`Parameters
参数`),e.params&&t(ct,{of:e.params})],[r(`Archived
已归档`),e.archived&&r(`The run can be read, but not retried.
此运行可以查看，但无法重试。`)]]})}function zh({run:e}){let n=fe(e.id,"/why",{lang:se.value}),o=x(Ee(e.namespace)?null:n,{on:["run"],run:e.id,every:ot(e)?2e3:void 0}).data;if(!o?.cause||ot(e)&&e.tasks?.some(i=>i.name===o.cause?.task&&zs(i)))return null;let s=e.state==="succeeded"&&o.cause.kind!=="slow",a=se.value==="zh"&&!o.untranslated?.some(({cause:i})=>i.text===o.cause?.text);return t(k,{tone:Ie(e.state).tone==="good"||e.delayed_until?"info":"warn",children:[t("details",{children:[t("summary",{children:[t(E,{cause:a?void 0:o.cause,text:o.cause.text,job:T(e),frame:s?Ha:void 0}),e.error_line&&t("code",{class:"error-line",children:e.error_line})]}),t(vn,{why:o,job:T(e)})]}),t(Va,{of:e,job:T(e)})]})}function Wh({run:e}){let n=e.tasks?.filter(o=>o.marked_done)??[];return n.length===0?null:t(k,{tone:"info",children:n.map(({name:o,marked_done:s})=>t("p",{class:"spaced",children:[t("strong",{children:o}),t("span",{children:s?.by?r(`Marked as done by {name}
由 {name} 标记为完成`,{name:Ae(s.by)}):r(`Marked as done
标记为完成`)}),t(S,{at:s?.at,job:T(e)})]},o))})}function Hh({run:e}){let n=pe(()=>Rr(e),[e]),{shown:o,newer:s}=fm(e,n),a=h("view")==="graph"?"graph":"attempts",i=[["attempts",r(`Attempts
尝试`)],["graph",r(`Graph
依赖图`)]],l=e.tasks_total>1&&t(qe,{label:r(`Tasks
任务`),value:a,options:i,onChange:c=>W(N({view:c}))});return t(f,{children:[t(qh,{run:e}),e.late_result&&t(k,{tone:e.late_result.counted?"info":"warn",children:r(`Late result: {text}
迟到的结果：{text}`,{text:e.late_result.text})}),e.side&&t(k,{tone:"info",children:Hs()}),t(Wh,{run:e}),t(zh,{run:e}),Ee(e.namespace)&&e.state!=="succeeded"&&(e.failure??e.reason)&&t(k,{tone:"warn",children:t(Ct,{of:e,job:T(e)})}),t(xr,{run:e}),t(P,{title:r(`Tasks
任务`),actions:l,class:"attempts",children:[Nr(n)&&t(Rm,{tries:n}),a==="graph"?t(hr,{tasks:e.tasks?.map(Fs)??[],shape:`${e.id} ${e.version}`,linkOf:({name:c})=>N({task:c,shard:null,attempt:null,line:null}),current:o[0]?.task.name}):t(vm,{run:e,tries:n,shown:o})]}),t(gm,{run:e,shown:o,newer:s})]})}function Vh({id:e}){let n=x(fe(e,"",{no_output:!0}),s=>({on:["run"],run:s?.id,every:s&&ot(s)&&!s.delayed_until?700:void 0})),o=n.data;return t(j,{title:o?.command?r(`Run of a command
命令的运行`):o?r(`Run of {job}
{job} 的运行`,{job:V(T(o))}):r(`Run {id}
运行 {id}`,{id:e}),heading:o&&!o.command?t(f,{children:[t(Xe,{id:T(o)})," ",t("span",{class:"muted",children:"/"})," ",r(`Run
运行`)]}):void 0,fill:!0,zone:Z(o&&T(o)),aside:o&&t(Ws,{run:o}),actions:o&&!o.archived&&t(f,{children:[!o.command&&t(f,{children:[t(F,{primary:!0,action:ia(o,!!o.changed_jobs),shortcut:"r"}),o.changed_jobs&&t(F,{action:ia(o,!1)}),t(F,{action:Cm(o)}),t(F,{action:_m(o)})]}),t(F,{action:ko([o])})]}),children:[t(q,{of:n,children:s=>t(Hh,{run:s},se.value)}),n.error?.status===404&&!Ee()&&t("p",{children:[r(`A skipped time has no run, and an old run may no longer be kept. The ledger may still show the outcome.
跳过的时间没有运行，较早的运行也可能已不再保留。台账中可能仍有其结果。`)," ",t("a",{href:"/ui/ledger",children:r(`Ledger
台账`)})]})]})}var Pm=({job:e},n)=>Fe(T(e),"trends",{range:h("range"),task:n}),Uh=()=>[{title:r(`Task
任务`),share:18,cell:e=>t("a",{href:Pm(e,e.task),title:e.task,children:e.task})},{title:r(`Difference
变化`),width:230,sorted:"descending",cell:({change:e})=>t(qn,{of:e})},{title:r(`Job
作业`),cell:e=>t("a",{class:"name trend-job",href:Pm(e),title:T(e.job),children:t(Pe,{id:T(e.job)})})},{title:r(`At first
最初耗时`),width:100,show:"minor",cell:({change:e})=>t(vt,{of:e.before})},{title:r(`Usually
通常耗时`),width:100,show:"minor",cell:({change:e})=>t(vt,{of:e.usual})}];function Gh({report:e}){let{tasks:n,total:o,skipped_jobs:s}=e,a=[s&&r(`{n} job was not examined in time. Filter to include it.|{n} jobs were not examined in time. Filter to include them.
有 {n} 个作业未能在时限内检查。请缩小筛选范围。`,{n:s}),e.more_tasks&&r(`A job has so many tasks that some were not examined.
某个作业的任务过多，部分任务未检查。`),o>n.length&&r(`These are the largest {n} of {total} slowdowns. Filter to see the others.
共有 {total} 个任务变慢，这里是变慢最多的 {n} 个。筛选后可查看其余任务。`,{n:n.length,total:o})].filter(Boolean);return a.length>0?t(k,{tone:"warn",children:a.join(" ")}):null}function Qh(){let e=C("/v1/slowdowns",{...Be(),...yr(Z())}),n=x(e,{every:5*ao}),o=n.data;return t(j,{title:r(`Trends
趋势`),aside:t("span",{class:"muted",children:r(`Tasks that have become slower
变慢的任务`)}),fill:!0,children:[t(me,{children:[t(mt,{}),t(wr,{})]}),t(ie,{of:n}),t(ge,{of:o}),o&&t(Gh,{report:o}),(o??!n.error)&&t(I,{main:!0,label:r(`Tasks that have become slower
变慢的任务`),columns:Uh(),rows:o?.tasks,outdated:n.of!==e,keyOf:({job:s,task:a})=>`${T(s)} ${a}`,empty:r(`No task of {n} job has become slower.|No task of {n} jobs has become slower.
{n} 个作业中没有任务变慢。`,{n:o?.jobs??0})}),t(gr,{})]})}var ma=["waiting","running"];function Zh(){let e=ma.filter(n=>n===h("state"));return t(j,{title:r(`Current tasks
当前任务`),fill:!0,children:[t(me,{children:[t(mt,{}),t(Je,{name:"state",label:r(`State
状态`),all:r(`Any state
所有状态`),words:ma})]}),t(ui,{main:!0,answer:ci({...Be(),limit:mi}),states:e.length>0?e:ma})]})}export{_d as Apply,Ad as Audit,Ed as Autoscale,Hd as Calendar,Wd as Calendars,Jd as Cron,tu as Events,iu as Executors,du as Failures,Ju as Form,hf as Job,Af as Ledger,Jf as MyJobs,eh as Node,Qf as Nodes,Qd as Pool,Gd as Pools,nd as Receivers,Vh as Run,jf as Runs,Fm as Secrets,id as Silences,Qh as Slowdowns,Zh as Tasks,Hm as Tokens};
