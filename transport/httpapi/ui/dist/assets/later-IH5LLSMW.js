import{$ as I,$a as mt,$b as ge,A as Ta,Aa as An,Ab as Wa,B as Yt,Ba as ja,Bb as E,C as _a,Ca as Fa,Cb as Ha,D as De,Da as Ea,Db as Ct,E as lt,Ea as Da,Eb as Va,F as jr,Fa as Tt,Fb as Ua,G as Le,Ga as Ia,Gb as Ga,H as Ze,Ha as Ma,Hb as Qa,I as Ca,Ia as mo,Ib as Jt,J as Z,Ja as Ie,Ka as uo,Kb as sn,L as j,M as P,Ma as Ir,Mb as bo,N as J,Na as R,O as Sa,Oa as po,P as k,Pa as fo,Pb as be,Q as ie,Qb as an,R as xe,Rb as D,S as q,Sb as yo,T as ne,Ta as Ja,Tb as Za,U as ct,Ua as Ft,V as Ke,Va as me,Vb as Ka,Wa as gt,Wb as wo,X as so,Xa as Je,Y as F,Ya as Ne,Za as Ln,Zb as qe,_ as $t,_a as Ba,_b as Xa,a as Qe,aa as Ra,ab as Be,ac as Ya,b as Ee,ba as ao,bb as Et,bc as ot,c as ye,ca as en,cb as Dt,cc as ei,d as eo,db as qa,dc as vo,e as Xt,ea as x,eb as It,ec as ti,f as he,fb as U,fc as Jr,g as to,ga as Fr,gb as bt,gc as ln,hb as O,hc as ko,i as ba,ia as io,ib as Te,ic as ni,j as ya,ja as B,jb as S,jc as oi,k as wa,ka as Re,kb as nn,kc as ri,l as va,la as le,lb as Pe,lc as xo,ma as Er,mb as on,mc as si,na as Dr,nb as Xe,nc as ai,oa as jt,ob as ho,oc as ii,pa as nt,pb as Mr,pc as li,q as $r,qa as tn,qb as X,qc as ci,r as ka,ra as lo,rb as _t,rc as mi,s as no,sa as Pa,sb as rn,sc as di,ta as Aa,tb as Ye,u as t,ua as La,ub as Mt,uc as St,v as ae,va as Na,vb as za,w as oo,wa as Oa,wb as dt,xa as Pn,xb as Ae,y as ro,ya as $a,yb as Nn,z as xa,za as co,zb as go}from"./chunk-SDZBE3RJ.js";import{$ as Se,A as r,B as L,C as T,D as we,E as V,F as C,G,H as Fe,I as fe,J as Ce,K as Gt,L as Sn,M as Kn,N as Qt,O as Xn,P as Zt,Q as ga,T as Kt,U as h,V as ht,W as ve,X as N,Y as W,Z as ke,aa as Q,b as f,d as ua,ea as Yn,fa as Rn,g as _,ga as M,h as te,i as ue,j as H,k as pa,l as pe,m as Ut,o as Qn,p as fa,r as Zn,s as Ot,u as ha,v as z,w as se,z as A}from"./chunk-SERNNRSN.js";import{a as Rm,b as Pm}from"./chunk-SQE76S5B.js";var Sl=Rm((bT,Cl)=>{"use strict";var Pt=[[{color:"0, 0, 0",class:"ansi-black"},{color:"187, 0, 0",class:"ansi-red"},{color:"0, 187, 0",class:"ansi-green"},{color:"187, 187, 0",class:"ansi-yellow"},{color:"0, 0, 187",class:"ansi-blue"},{color:"187, 0, 187",class:"ansi-magenta"},{color:"0, 187, 187",class:"ansi-cyan"},{color:"255,255,255",class:"ansi-white"}],[{color:"85, 85, 85",class:"ansi-bright-black"},{color:"255, 85, 85",class:"ansi-bright-red"},{color:"0, 255, 0",class:"ansi-bright-green"},{color:"255, 255, 85",class:"ansi-bright-yellow"},{color:"85, 85, 255",class:"ansi-bright-blue"},{color:"255, 85, 255",class:"ansi-bright-magenta"},{color:"85, 255, 255",class:"ansi-bright-cyan"},{color:"255, 255, 255",class:"ansi-bright-white"}]],Iu=/(https?:\/\/(?:[A-Za-z0-9#;/?:@=+$',_.!~*()[\]-]|&amp;|%[A-Fa-f0-9]{2})+)/gm,hs=class e{static escapeForHtml(n){return new e().escapeForHtml(n)}static linkify(n){return new e().linkify(n)}static ansiToHtml(n,o){return new e().ansiToHtml(n,o)}static ansiToJson(n,o){return new e().ansiToJson(n,o)}static ansiToText(n,o){return new e().ansiToText(n,o)}constructor(){this.fg=this.bg=this.fg_truecolor=this.bg_truecolor=this.link=null,this.bright=0,this.decorations=[]}setupPalette(){this.PALETTE_COLORS=[];for(let c=0;c<2;++c)for(let m=0;m<8;++m)this.PALETTE_COLORS.push(Pt[c][m].color);let n=[0,95,135,175,215,255],o=(c,m,d)=>n[c]+", "+n[m]+", "+n[d],s,a,i;for(let c=0;c<6;++c)for(let m=0;m<6;++m)for(let d=0;d<6;++d)this.PALETTE_COLORS.push(o(c,m,d));let l=8;for(let c=0;c<24;++c,l+=10)this.PALETTE_COLORS.push(l+", "+l+", "+l)}escapeForHtml(n){return n.replace(/[&<>\"]/gm,o=>o=="&"?"&amp;":o=='"'?"&quot;":o=="<"?"&lt;":o==">"?"&gt;":"")}linkify(n){return n.replace(Iu,o=>`<a href="${o}">${o}</a>`)}ansiToHtml(n,o){return this.process(n,o,!0)}ansiToJson(n,o){return o=o||{},o.json=!0,o.clearLine=!1,this.process(n,o,!0)}ansiToText(n,o){return this.process(n,{hyperlinks:!!(o&&o.hyperlinks)},!1)}process(n,o,s){let a=this;o==null&&(o={});let i=n.split(o.hyperlinks?/\033\[|(?=\033\]8;)/:/\033\[/),l=i.shift();o.hyperlinks&&/^\033\]8;/.test(l)&&(i.unshift(l),l=""),o.clearLine=/\r/.test(n);let c=i.map(m=>this.processChunk(m,o,s));if(o&&o.json){let m=a.processChunkJson("",o);return m.content=l,m.clearLine=o.clearLine,c.unshift(m),o.remove_empty&&(c=c.filter(d=>!d.isEmpty())),c}else c.unshift(l);return c.join("")}processChunkJson(n,o,s){o=typeof o>"u"?{}:o;let a=o.use_classes=typeof o.use_classes<"u"&&o.use_classes,i=o.key=a?"class":"color",l={content:n,fg:null,bg:null,fg_truecolor:null,bg_truecolor:null,isInverted:!1,clearLine:o.clearLine,decoration:null,decorations:[],was_processed:!1,isEmpty:()=>!l.content};o.hyperlinks&&(l.link=null);let c=n.match(/^([!\x3c-\x3f]*)([\d;]*)([\x20-\x2c]*[\x40-\x7e])([\s\S]*)/m),m=o.hyperlinks&&n.match(/^\x1B\]8;[^;\x07\x1B]*;([^\x07\x1B]*)(?:\x07|\x1B\\)([\s\S]*)/);if(m&&(c=[n,"","","m",m[2]]),!c)return l;let d=l.content=c[4],u=m?[]:c[2].split(";");if(c[1]!==""||c[3]!=="m"||!s)return l;let p=this;for(m&&(p.link=m[1]||null);u.length>0;){let y=u.shift(),g=parseInt(y);if(isNaN(g)||g===0)p.fg=p.bg=null,p.decorations=[];else if(g===1)p.addDecoration("bold");else if(g===2)p.addDecoration("dim");else if(g===3)p.addDecoration("italic");else if(g===4)p.addDecoration("underline");else if(g===5)p.addDecoration("blink");else if(g===7)p.addDecoration("reverse");else if(g===8)p.addDecoration("hidden");else if(g===9)p.addDecoration("strikethrough");else if(g===21)p.removeDecoration("bold");else if(g===22)p.removeDecoration("bold"),p.removeDecoration("dim");else if(g===23)p.removeDecoration("italic");else if(g===24)p.removeDecoration("underline");else if(g===25)p.removeDecoration("blink");else if(g===27)p.removeDecoration("reverse");else if(g===28)p.removeDecoration("hidden");else if(g===29)p.removeDecoration("strikethrough");else if(g===39)p.fg=null;else if(g===49)p.bg=null;else if(g>=30&&g<38)p.fg=Pt[0][g%10][i];else if(g>=90&&g<98)p.fg=Pt[1][g%10][i];else if(g>=40&&g<48)p.bg=Pt[0][g%10][i];else if(g>=100&&g<108)p.bg=Pt[1][g%10][i];else if(g===38||g===48){let b=g===38;if(u.length>=1){let v=u.shift();if(v==="5"&&u.length>=1){let w=parseInt(u.shift());if(w>=0&&w<=255)if(!a)this.PALETTE_COLORS||p.setupPalette(),b?p.fg=this.PALETTE_COLORS[w]:p.bg=this.PALETTE_COLORS[w];else{let $=w>=16?"ansi-palette-"+w:Pt[w>7?1:0][w%8].class;b?p.fg=$:p.bg=$}}else if(v==="2"&&u.length>=3){let w=parseInt(u.shift()),$=parseInt(u.shift()),Y=parseInt(u.shift());if(w>=0&&w<=255&&$>=0&&$<=255&&Y>=0&&Y<=255){let re=w+", "+$+", "+Y;a?b?(p.fg="ansi-truecolor",p.fg_truecolor=re):(p.bg="ansi-truecolor",p.bg_truecolor=re):b?p.fg=re:p.bg=re}}}}}if(p.fg!=="ansi-truecolor"&&(p.fg_truecolor=null),p.bg!=="ansi-truecolor"&&(p.bg_truecolor=null),p.fg===null&&p.bg===null&&p.decorations.length===0&&p.link===null)return l;{let y=[],g=[],b={};return l.fg=p.fg,l.bg=p.bg,l.fg_truecolor=p.fg_truecolor,l.bg_truecolor=p.bg_truecolor,l.decorations=p.decorations,l.decoration=p.decorations.slice(-1).pop()||null,o.hyperlinks&&(l.link=p.link),l.was_processed=!0,l}}processChunk(n,o,s){o=o||{};let a=this.processChunkJson(n,o,s),i=o.use_classes;if(a.decorations=a.decorations.filter(y=>{if(y==="reverse"){a.fg||(a.fg=Pt[0][7][i?"class":"color"]),a.bg||(a.bg=Pt[0][0][i?"class":"color"]);let g=a.fg;a.fg=a.bg,a.bg=g;let b=a.fg_truecolor;return a.fg_truecolor=a.bg_truecolor,a.bg_truecolor=b,a.isInverted=!0,!1}return!0}),o.json)return a;if(a.isEmpty())return"";if(!a.was_processed)return a.content;let l=[],c=[],m=[],d={},u=y=>{let g=[],b;for(b in y)y.hasOwnProperty(b)&&g.push("data-"+b+'="'+this.escapeForHtml(y[b])+'"');return g.length>0?" "+g.join(" "):""};a.isInverted&&(d["ansi-is-inverted"]="true"),a.fg&&(i?(l.push(a.fg+"-fg"),a.fg_truecolor!==null&&(d["ansi-truecolor-fg"]=a.fg_truecolor,a.fg_truecolor=null)):l.push("color:rgb("+a.fg+")")),a.bg&&(i?(l.push(a.bg+"-bg"),a.bg_truecolor!==null&&(d["ansi-truecolor-bg"]=a.bg_truecolor,a.bg_truecolor=null)):l.push("background-color:rgb("+a.bg+")")),a.decorations.forEach(y=>{if(i){c.push("ansi-"+y);return}y==="bold"?c.push("font-weight:bold"):y==="dim"?c.push("opacity:0.5"):y==="italic"?c.push("font-style:italic"):y==="hidden"?c.push("visibility:hidden"):y==="strikethrough"?m.push("line-through"):m.push(y)}),m.length&&c.push("text-decoration:"+m.join(" "));let p=a.content;return(!a.link||l.length||c.length||Object.keys(d).length)&&(i?p='<span class="'+l.concat(c).join(" ")+'"'+u(d)+">"+p+"</span>":p='<span style="'+l.concat(c).join(";")+'"'+u(d)+">"+p+"</span>"),a.link&&/^(https?|ftp|mailto|file):/i.test(a.link)&&(p='<a href="'+a.link.replace(/"/g,"&quot;")+'">'+p+"</a>"),p}addDecoration(n){this.decorations.indexOf(n)<0&&this.decorations.push(n)}removeDecoration(n){let o=this.decorations.indexOf(n);for(;o>=0;)this.decorations.splice(o,1),o=this.decorations.indexOf(n)}};Cl.exports=hs});var Br=200,Am=2e3;function de(e,n,o,s="page"){let a=C(e,{...n,page_token:h(s)}),[i,l]=_({list:a,row:0}),c=Math.max(i.list===a?i.row:0,ve("row")),m=Math.min((Math.floor((c+Br/2)/Br)+1)*Br,Am),d=C(e,{...n,page_token:h(s),per_page:m}),u=x(d,o),p=H(a);p.current=a;let y=Ut((g,b)=>{let v=p.current;l(w=>w.list===v&&b<=w.row?w:{list:v,row:b})},[]);return{...u,address:d,rows:u.data?.items??(u.error&&[]),outdated:Fr(u.of)!==Fr(d),onRange:y,pageParam:s}}function Lm({list:{data:e}}){if(!e)return null;let n=e.next_page_token;return t("div",{class:"pager",children:[t("span",{children:n?r(`{n} rows loaded, more available
已加载 {n} 行，还有更多`,{n:e.items.length}):r(`{n} row|{n} rows
共 {n} 行`,{n:e.items.length})}),h("page")&&t("a",{href:N({page:null,row:null}),children:r(`Newest
最新`)}),n&&t("a",{href:N({page:n,row:null}),children:r(`Older
更早`)})]})}function ui({data:e,error:n},o){return!n&&(e?.incomplete?r(`None of the stored records match.
已保存的记录中没有匹配项。`):o)}function Oe({list:e,empty:n,...o}){let s=e.data?.next_page_token;return t(f,{children:[t(ie,{of:e}),t(ge,{of:e.data}),t(D,{...o,tall:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:ui(e,n)}),(s??h(e.pageParam))&&t("div",{class:"card-foot",children:[h(e.pageParam)&&t("a",{href:N({[e.pageParam]:null}),children:r(`First page
第一页`)}),s&&t("a",{href:N({[e.pageParam]:s}),children:r(`Next page
下一页`)})]})]})}function cn({list:e,empty:n,...o}){return t(f,{children:[t(ie,{of:e}),t(ge,{of:e.data}),t(D,{...o,main:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:ui(e,n)}),t(Lm,{list:e})]})}var ut=({children:e})=>t(me,{children:[t(Ba,{}),e]}),et=()=>({namespace:Ln()||"*"}),mn=()=>t(B,{name:"namespace",label:r(`Namespace
命名空间`),defaultValue:Ln()||eo(),required:!0}),dn=({id:e})=>t("strong",{class:"name",title:e,children:t(Pe,{id:e})}),pt=e=>({title:r(`Actions
操作`),head:t(yo,{children:r(`Actions
操作`)}),width:180,cell:n=>t("span",{class:"row-actions",children:e(n).map(o=>t(F,{action:o},o.verb))})});var To=e=>e.replace(/^\uFEFF/,"").replace(/\r?\n?$/,"");z(["off","已关闭"]);var fi=(e,n,o=!1)=>C(`/v1/secrets/${encodeURIComponent(n)}`,{namespace:e,force:o}),pi=e=>({verb:e?r(`Replace
替换`):r(`Set a secret
设置机密`),icon:e?void 0:"plus",body:t(f,{children:[!e&&t(f,{children:[t(B,{name:"name",label:r(`Name
名称`),required:!0,autofocus:!0,hint:r(`A secret with the same name is replaced.
同名机密将被替换。`)}),t(mn,{})]}),t("label",{class:"field",children:[r(`Value
值`),t("textarea",{class:"masked",name:"value",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1}),t("small",{children:r(`The value may have several lines. One line break at its end is removed.
值可以有多行，末尾的一个换行符会被去掉。`)})]})]}),targets:[{name:e?V(T(e)):"",requires:{to:"change secrets",namespace:e?.namespace},perform:n=>M("PUT",fi(e?.namespace??I(n,"namespace").trim(),e?.name??I(n,"name").trim()),{value:To(I(n,"value"))})}]}),Nm=e=>({verb:r(`Delete
删除`),dangerous:!0,body:t(Re,{name:"force",label:r(`Delete it even if jobs or receivers use it. They will then fail.
即使有作业或接收方在使用也删除，它们随后将会失败。`)}),targets:[{name:V(T(e)),requires:{to:"change secrets",namespace:e.namespace},perform:n=>M("DELETE",fi(e.namespace,e.name,n.has("force")))}]});function Om(){let e=de("/v1/secrets",{...et(),name:h("name")},{on:["audit"]}),n=location.protocol==="https:",o=x(n?null:"/v1/secure").data,s=n||o?.dev,a=ye({to:"change secrets"});return t(j,{title:r(`Secrets
机密`),actions:s&&t(F,{action:pi()}),children:[t("p",{class:"description",children:[r(`Jobs and receivers refer to secrets by name. Values are never shown.
作业和接收方通过名称引用机密。机密的值不会显示。`)," ",a]}),o&&!s&&!a&&t(k,{tone:"info",children:[r(`Setting a secret requires a key file on the nodes and an HTTPS connection. You can also run:
设置机密需要节点上有密钥文件，并使用 HTTPS 连接。也可以执行：`)," ",t("code",{children:"rota secret put NAME"})]}),t(ut,{children:t(Ne,{name:"name",label:r(`Name
名称`)})}),t(Oe,{label:r(`Secrets
机密`),list:e,columns:[{title:r(`Name
名称`),cell:i=>t(dn,{id:T(i)})},{title:r(`Last set
上次设置`),width:be,cell:i=>t(S,{at:i.set_at})},{title:r(`By
操作者`),cell:i=>t(E,{text:Ae(i.set_by)})},pt(i=>[...s?[pi(i)]:[],Nm(i)])],keyOf:T,empty:h("name")?r(`This secret does not exist. It may have been deleted.
此机密不存在，可能已被删除。`):r(`There are no secrets.
没有机密。`)})]})}z(["isolated","隔离"]);var hi="abcdefghijklmnopqrstuvwxyz234567",$m=52;async function jm(e){let n=Array.from(crypto.getRandomValues(new Uint8Array($m)),i=>hi[i%hi.length]).join(""),o=new Uint8Array(await crypto.subtle.digest("SHA-256",new TextEncoder().encode(n))),s={name:jt(e,"name"),role:I(e,"role"),isolated:e.has("isolated"),namespaces:nt(e,"namespaces"),as:nt(e,"as"),jobs:nt(e,"jobs").map(we),groups:nt(e,"groups"),expires_in:tn(e,"expires","90d"),digest:btoa(String.fromCharCode(...o))},a=await M("POST","/v1/tokens",s);return{...a,token:`rota_${a.pin}_${a.id}_${n}`}}function Fm(){let[e,n]=_("viewer"),[o,s]=_(!1);return t(f,{children:[t(B,{name:"name",label:r(`Name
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
留空则令牌永不过期。`)}`})]})}var gi=e=>({verb:r(`Create a token
创建令牌`),icon:"plus",body:t(Fm,{}),targets:[{name:"",requires:{to:"administer"},perform:n=>jm(n).then(e)}]});z(["expired","已过期"],["worker","工作节点"]);var Em=({name:e,role:n})=>({verb:r(`Revoke
吊销`),dangerous:!0,body:t(f,{children:[t("p",{children:n==="worker"?r(`No more workers can join with this token. Workers that have joined keep running.
工作节点将无法再用此令牌加入。已加入的工作节点继续运行。`):r(`The token and its sessions stop working immediately. This cannot be undone.
此令牌及其会话将立即失效。此操作无法撤销。`)}),Qe.value?.kind==="token"&&Qe.value.name===e&&t(k,{tone:"warn",children:r(`You are signed in with this token.
你正在使用此令牌登录。`)})]}),targets:[{name:e,requires:{to:"administer"},perform:()=>M("DELETE",`/v1/tokens/${encodeURIComponent(e)}`)}]}),Dm=e=>e.revoked_at?"revoked":e.expires_at&&O(e.expires_at)<=he()?"expired":"valid",Im=({role:e,isolated:n,job:o,jobs:s,groups:a,namespaces:i,as:l})=>[L(e),n&&r(`isolated
隔离`),o&&V(T(o)),s?.map(c=>V(T(c))).join(", "),a?.map(c=>`group:${c}`).join(", "),i?.join(", "),l&&r(`as {users}
运行用户 {users}`,{users:l.join(", ")})].filter(Boolean).join(" · "),Mm=()=>[{title:r(`Name
名称`),share:16,cell:({name:e})=>t(dn,{id:e})},{title:r(`State
状态`),width:110,cell:e=>t(R,{state:Dm(e)})},{title:r(`Rights
权限`),cell:e=>t(E,{text:Im(e)})},{title:r(`Valid until
有效期至`),width:180,show:"minor",cell:e=>t(S,{at:e.revoked_at??e.expires_at})},{title:r(`Last used
上次使用`),width:180,show:"minor",cell:e=>t(S,{at:e.last_used_at})},{title:r(`Created by
创建者`),width:180,show:"wide",cell:e=>t(E,{text:Ae(e.created_by)})},{...pt(e=>e.revoked_at?[]:[Em(e)]),width:100}];function Jm({token:{name:e,token:n=""},onHide:o}){let s=()=>{navigator.clipboard.writeText(n).then(()=>Ke(r(`Copied.
已复制。`)),()=>Ke(r(`The browser refused to copy. Select the token and copy it yourself.
浏览器拒绝了复制，请选中令牌手动复制。`)))};return t(k,{tone:"warn",children:t("div",{class:"stack",role:"status",children:[t("strong",{children:r(`Copy the token {name} now. It cannot be shown again.
请立即复制令牌 {name}，之后将无法再次显示。`,{name:e})}),t("code",{class:"new-token",children:n}),t("span",{class:"spaced",children:[t("button",{class:"primary",onClick:s,children:r(`Copy
复制`)}),t("button",{onClick:o,children:r(`Close
关闭`)})]})]})})}function Bm(){let e=de("/v1/tokens",{name:h("name")},{on:["audit"]}),n=x("/v1/secure").data,[o,s]=_(),a=isSecureContext&&n?.pin;return t(j,{title:r(`Tokens
令牌`),actions:a&&!o&&t(F,{action:gi(s)}),children:[n&&!n.secured&&t(k,{tone:"warn",children:[r(`This cluster is open: anyone who can reach it has full access, without a token. To change that, see:
此集群未启用安全模式：能连接到它的人无需令牌即有全部权限。如需启用，请参阅：`)," ",t("code",{children:"rota secure --help"})]}),n&&!a&&t(k,{tone:"info",children:r(`Creating a token requires a key file on the nodes and an HTTPS connection.
创建令牌需要节点上有密钥文件，并使用 HTTPS 连接。`)}),o&&t(Jm,{token:o,onHide:()=>s(void 0)}),h("name")&&t(me,{children:t(Ne,{name:"name",label:r(`Name
名称`)})}),t(Oe,{label:r(`Tokens
令牌`),list:e,columns:Mm(),keyOf:({id:i})=>i,empty:h("name")?r(`This token no longer exists.
此令牌已不存在。`):r(`There are no tokens.
没有令牌。`)})]})}function qm(){return Qe.value?ye({to:"administer"})?t(j,{title:r(`Tokens
令牌`),children:t(k,{tone:"info",children:r(`Only an admin can see and change tokens.
只有管理员可以查看和修改令牌。`)})}):t(Bm,{}):t(xe,{})}var zr="(redacted)",zm=["url","secret","routing_key","server","from","to","username","password","command","on"];function qr(e,n){let o=[e?.[n]??""].flat().join(", ");return o===zr?"":o}function rt({old:e,name:n,required:o,masked:s,hint:a,...i}){let l=e?.[n]===zr;return t(f,{children:[t(B,{...i,name:n,class:s&&!qr(e,n)?"masked":void 0,spellcheck:!1,defaultValue:qr(e,n),required:o&&!l,hint:l?r(`Leave empty to keep the stored value.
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
签名密钥`),masked:!0})]})}function bi(e,n){return n==="to"||n==="on"?nt(e,n):n==="secret"||n==="password"?To(I(e,n)):I(e,n).trim()}function Co(e,n){let o=a=>e.has(a)&&I(e,a)!==qr(n,a),s=zm.filter(a=>o(a)&&(n?.[a]!==zr||bi(e,a))||e.has(`remove-${a}`));return Object.fromEntries(s.map(a=>[a,bi(e,a)]))}function Wm({spec:e}){let n=[["en","English"],["zh","中文"]],[o,s]=_(e.language??"en");return t(f,{children:[t(rt,{old:e,name:"on",label:r(`Events
事件`),hint:r(`Separated by commas.
用逗号分隔。`)}),t(le,{name:"language",label:r(`Language of the messages
消息语言`),options:n,value:o,onChange:a=>s(a.currentTarget.value)})]})}function Hm({path:e}){let[n,o]=_({});return te(()=>{Rn(e).then(s=>o({data:s}),s=>o({error:Q(s)}))},[e]),t(q,{of:n,children:s=>t(f,{children:[t("input",{type:"hidden",name:"opened",value:JSON.stringify(s)}),t("p",{children:r(`Other settings stay as they are. If a job file defines this receiver, applying that file undoes the edit.
其他设置保持不变。如果此接收方由作业文件定义，再次应用该文件会撤销本次修改。`)}),t(_o,{kind:s.spec.kind,old:s.spec}),!s.spec.every&&t(Wm,{spec:s.spec})]})})}async function Vm(e,n){if(!n.has("opened"))throw new Se(r(`The receiver has not been loaded.
接收方尚未加载。`));let{spec:o,revision:s}=JSON.parse(I(n,"opened")),a=I(n,"language"),i=a&&a!==(o.language??"en")?a:o.language;await M("PUT",e,{revision:s,spec:{...o,...Co(n,o),language:i}})}var yi=(e,n,o)=>({verb:r(`Edit
编辑`),body:t(Hm,{path:n}),targets:[{name:e,requires:o,perform:s=>Vm(n,s)}]});function Um(){let[e,n]=_("slack"),o={slack:"Slack",dingtalk:r(`DingTalk
钉钉`),feishu:r(`Feishu
飞书`),wecom:r(`WeCom
企业微信`),email:r(`Email
电子邮件`),pagerduty:"PagerDuty",webhook:"Webhook"};return t(f,{children:[t(le,{name:"kind",label:r(`Type
类型`),options:Object.entries(o),value:e,onChange:s=>n(s.currentTarget.value)}),t(_o,{kind:e},e)]})}async function Gm(e,n=I(e,"namespace").trim()){let o={...Co(e),namespace:n,name:I(e,"name").trim(),kind:I(e,"kind")},s={jobs:[],receivers:[o]};if(!(await M("POST","/v1/dry-run",s)).receivers?.[0]?.created)throw new Se(r(`A receiver with this name already exists. Choose another name.
已存在同名接收方，请换一个名称。`));await M("PUT","/v1/jobs",s)}var So=e=>({verb:r(`Add a receiver
添加接收方`),icon:"plus",body:t(f,{children:[t("p",{children:r(`The receiver is notified about the problems of all jobs in its namespace.
接收方会收到其命名空间内所有作业的问题通知。`)}),t(B,{name:"name",label:r(`Name
名称`),required:!0,autofocus:!0}),e===void 0&&t(mn,{}),t(Um,{})]}),targets:[{name:"",requires:{to:"apply",namespace:e},perform:n=>Gm(n,e)}]});var Wr=({spec:{namespace:e="default",name:n}})=>T({namespace:e,name:n});function Qm(e){let{namespace:n,name:o}=e.spec,s=(l="")=>C(`/v1/receivers/${encodeURIComponent(o)}${l}`,{namespace:n}),a=V(Wr(e)),i=async()=>{let{delivered:l,error:c=""}=await M("POST",s("/test"));if(!l)throw new Se(r(`The test message was not delivered: {error}
测试消息未送达：{error}`,{error:c}))};return[yi(a,s(),e.spec.every?{to:"administer"}:{to:"apply",namespace:n}),{verb:r(`Test
测试`),body:t("p",{children:r(`Sends a test message to {to}.
向 {to} 发送一条测试消息。`,{to:e.to})}),targets:[{name:a,requires:{to:"operate",namespace:n},perform:i}]},{verb:r(`Delete
删除`),dangerous:!0,body:t("p",{children:r(`The receiver gets no more notifications. It cannot be deleted while a job names it.
此接收方将不再收到通知。仍有作业引用时无法删除。`)}),targets:[{name:a,requires:{to:"apply",namespace:n},perform:()=>M("DELETE",s())}]}]}var Zm=({failures:e,withheld:n,messages:o})=>e?"failing":n?"withheld":o>0?"ok":"unused",Km=()=>[{title:r(`Name
名称`),share:16,cell:e=>t(dn,{id:Wr(e)})},{title:r(`State
状态`),width:110,cell:e=>t(R,{state:Zm(e)})},{title:r(`Destination or error
目标地址或错误`),cell:({spec:e,to:n,failures:o,last_error:s,withheld:a})=>t(E,{text:o?s:a??`${e.kind} · ${n}`})},{title:r(`Waiting
等待中`),width:80,show:"minor",cell:({pending:e})=>A(e)},{title:r(`Last delivery
上次送达`),width:180,show:"minor",cell:e=>t(S,{at:e.sent_at})},{title:r(`Jobs
作业`),width:80,show:"wide",cell:({jobs:e})=>A(e)},{...pt(Qm),width:210}],Xm=()=>[{title:r(`Time
时间`),width:180,show:"minor",cell:e=>t(S,{at:e.occurred_at})},{title:r(`Subject
对象`),share:16,cell:e=>e.job?t(Xe,{id:T(e)}):t(E,{text:e.subject})},{title:r(`State
状态`),width:110,cell:e=>t(R,{state:e.status})},{title:r(`Event
事件`),width:100,show:"minor",cell:e=>t(E,{text:L(e.event)})},{title:r(`Receiver
接收方`),share:14,cell:e=>t(E,{text:e.receiver??e.to})},{title:r(`Last error
最近的错误`),cell:e=>t(E,{text:e.last_error})},{title:r(`Next attempt
下次尝试`),width:180,show:"wide",cell:e=>t(S,{at:e.status==="pending"?e.next_at:null})}];function Ym(){let e={on:["notification","audit"]},n=de("/v1/receivers",{...et(),name:h("name")},e),o=de("/v1/notifications",et(),e,"notifications");return t(j,{title:r(`Receivers
接收方`),actions:t(F,{primary:!0,action:So()}),children:[t("p",{class:"description",children:r(`Receivers get alerts about jobs and the cluster. A receiver block in a job file defines one.
接收方接收作业和集群的告警。可在作业文件中用 receiver 块定义。`)}),t(ut,{children:t(Ne,{name:"name",label:r(`Name
名称`)})}),t(Oe,{label:r(`Receivers
接收方`),list:n,columns:Km(),keyOf:Wr,empty:h("name")?r(`This receiver does not exist. It may have been deleted.
此接收方不存在，可能已被删除。`):r(`There are no receivers.
没有接收方。`)}),t(P,{title:r(`Undelivered notifications
未送达的通知`),children:t(Oe,{label:r(`Undelivered notifications
未送达的通知`),list:o,columns:Xm(),keyOf:({seq:s})=>String(s),empty:r(`There are no undelivered notifications.
没有未送达的通知。`)})})]})}z(["expired","已过期"]);function ed(){let e={job:r(`Job
作业`),labels:r(`Labels
标签`),...!ye({to:"administer"})&&{node:r(`Node
节点`)}},[n,o]=_("job");return t(f,{children:[t(le,{name:"kind",label:r(`Silence by
静音范围`),options:Object.entries(e),onChange:s=>o(s.currentTarget.value)}),t(B,{name:n,label:e[n]??"",required:!0,autofocus:!0,placeholder:n==="labels"?"team=data, tier=batch":void 0},n),n!=="node"&&t(mn,{})]})}var td=e=>({namespace:I(e,"namespace").trim(),job:I(e,"job").trim(),labels:nt(e,"labels"),node:I(e,"node").trim()}),nd=()=>({verb:r(`Create a silence
创建静音`),icon:"plus",...oi("",{to:"operate"},td,t(ed,{}))}),od=()=>[{title:r(`Subject
对象`),cell:e=>t("strong",{children:t(E,{text:ni(e)})})},{title:r(`State
状态`),width:110,show:"minor",cell:({ended:e})=>t(R,{state:e?"expired":"silenced"})},{title:r(`Ends
结束时间`),width:180,cell:e=>t(S,{at:e.ends_at})},{title:r(`Reason
原因`),cell:({reason:e})=>t(E,{text:e})},{title:r(`By
操作者`),width:130,show:"minor",cell:({by:e})=>t(E,{text:e})},{title:r(`Held back
已拦截`),width:100,show:"minor",cell:({suppressed:e})=>A(e)},{...pt(e=>e.ended?[]:[ri(e)]),width:150}];function rd(){let e=h("ended")!=="",n=de("/v1/silences",{...et(),ended:e,id:h("id")},{on:["audit","notification"],every:1e4});return t(j,{title:r(`Silences
静音`),actions:t(F,{action:nd()}),children:[t("p",{class:"description",children:r(`A silence holds back alerts for everyone. A problem that remains when it ends is reported then.
静音期间，告警对所有人暂停发送。结束时仍存在的问题届时会发出通知。`)}),t(ut,{children:[t(Re,{label:r(`Show expired silences
显示已过期的静音`),checked:e,onChange:()=>W(Ft({ended:e?null:1}))}),t(Ne,{name:"id",label:"ID"})]}),t(Oe,{label:r(`Silences
静音`),list:n,columns:od(),keyOf:({id:o})=>o,empty:h("id")?r(`This silence has ended.
此静音已结束。`):r(`There are no silences.
没有静音。`)})]})}var Ro=e=>`form ${e}`,Hr;function wi(e){Hr=e}function vi(){let e=Hr;return Hr=void 0,e}function un({label:e,text:n,onChange:o,diagnostics:s,reveal:a}){let i=H(null),[l,c]=_(),m=H({label:e,text:n,onChange:o});m.current={label:e,text:n,onChange:o},te(()=>{let u;return import("./codeview-2OTSSIER.js").then(({CodeView:p})=>{let{label:y,text:g,onChange:b}=m.current,v=b&&(w=>m.current.onChange?.(w));i.current&&c(u=new p(i.current,y,g,v))},()=>c("failed")),()=>u?.destroy()},[]);let d=l==="failed"?void 0:l;return ue(()=>d?.setText(n),[d,n]),te(()=>d?.mark(s??[]),[d,s]),te(()=>a&&d?.reveal(a),[d,a]),t(f,{children:[!l&&t(xe,{}),l==="failed"&&t(k,{tone:"bad",children:r(`This part of the page could not be loaded. Reload it.
页面的这一部分加载失败，请刷新页面。`)}),t("div",{class:"editor",ref:i,hidden:!d})]})}function ki(e){let[n,o]=e,s=n===255&&o===254?"utf-16le":n===254&&o===255?"utf-16be":"utf-8";try{let a=new TextDecoder(s,{fatal:!0}).decode(e);return a.includes("\0")?void 0:a.replace(/\r\n?/g,`
`)}catch{return}}function xi(e){let n=new Map,o=0;return e.split(/\r?\n/).forEach((s,a)=>{let[,i,l=""]=/^\s*([^\s=]+)\s*=\s?(.*)$/s.exec(s)??[];i?n.set(i,l):s.trim()&&(o||=a+1)}),{values:Object.fromEntries(n),bad:o}}async function Po(e){if(e.size>16777216)throw new Se(r(`{name} is larger than 16 MiB.
{name} 超过 16 MiB。`,{name:e.name}));let n=ki(new Uint8Array(await e.arrayBuffer()));if(n===void 0)throw new Se(r(`{name} is not a UTF-8 text file. Save it as UTF-8 and open it again.
{name} 不是 UTF-8 文本。请另存为 UTF-8 后重新打开。`,{name:e.name}));return n}z(["off","已关闭"]);var ad={crontab:"crontab",systemd:"systemd",dkron:"Dkron",nomad:"Nomad","xxl-job":"XXL-JOB",cronicle:"Cronicle",kubernetes:"Kubernetes"},id=e=>e==="crontab"||e==="systemd",Ti="*";async function ld(e,n){let o=["format","node","timezone","user","smtp","kind","cron"],{format:s="",node:a,...i}=Object.fromEntries(o.map(p=>[p,I(e,p).trim()])),l=I(e,"text"),c=l.trim()?[...n,{name:s,text:l}]:n,m=a===Ti?{anywhere:!0}:{node:a},{parts:d,notes:u}=await M("POST","/v1/import",{format:s,files:c,...m,...i});if(d.length>1)throw new Se(r(`These jobs do not fit into one file. Import fewer, or use rota import --out.
这些作业无法放入一个文件。请分批导入，或使用 rota import --out。`));return{name:`${s}.hcl`,text:d[0]??"",notes:u}}function cd(){let[e,n]=_(""),o=x(C("/v1/nodes",{q:e.trim()})).data,s=(o?.items??[]).filter(({status:l})=>l!=="left").map(({name:l})=>[l,l]),[a,i]=_(!1);return o?.next_page_token&&!a&&i(!0),t(f,{children:[a&&t(B,{label:r(`Filter by name
按名称筛选`),type:"search",value:e,onInput:l=>n(l.currentTarget.value)}),t(le,{name:"node",label:r(`Node
节点`),options:[...s,[Ti,r(`Any node
任意节点`)]]},s.join())]})}function md({format:e}){return t(f,{children:[id(e)&&t(cd,{}),t(B,{label:r(`Time zone
时区`),name:"timezone",placeholder:"UTC"}),t(B,{label:r(`Default user
用户（条目未指定时）`),name:"user"}),t(B,{label:r(`Mail server
邮件服务器`),name:"smtp",placeholder:"localhost:25"}),e==="crontab"&&t(f,{children:[t(le,{name:"kind",label:r(`Crontab type
crontab 类型`),options:[["",r(`Detect automatically
按内容判断`)],["user",r(`User crontab
用户 crontab`)],["system",r(`System crontab
系统 crontab`)],["anacron","anacron"]]}),t(le,{name:"cron",label:r(`Cron implementation
cron 程序`),options:[["",r(`Unknown
未知`)],["debian","Debian"],["cronie","cronie"]]})]})]})}function _i({onImported:e,onClose:n}){let[o,s]=_("crontab"),[a,i]=_([]),[l,c]=_(!1),[m,d]=_({}),u=H(null),p=v=>d({error:Q(v).message}),y=v=>{d({}),Promise.all(Array.from(v??[],async w=>({name:w.name,text:await Po(w)}))).then(w=>i($=>[...$.filter(({name:Y})=>!w.some(re=>re.name===Y)),...w]),p)},g=v=>{v.dataTransfer?.types.includes("Files")&&(v.preventDefault(),v.type==="drop"&&y(v.dataTransfer.files))},b=v=>{v.preventDefault(),d({busy:!0}),ld(new FormData(v.currentTarget),a).then(e).then(n,p)};return t(oo,{wide:!0,title:r(`Import from another scheduler
从其他调度器导入`),onClose:n,children:t("form",{class:"import",onSubmit:b,onDragOver:g,onDrop:g,children:[t("div",{class:"options",children:[t(le,{name:"format",label:r(`Format
格式`),options:Object.entries(ad),value:o,onChange:v=>s(v.currentTarget.value)}),t(md,{format:o})]}),t("label",{class:"field",children:[r(`Paste the text, or drop files here
粘贴文本，或将文件拖到此处`),t("textarea",{name:"text",class:"mono",wrap:"off",spellcheck:!1,onInput:v=>c(v.currentTarget.value.trim()!=="")})]}),a.length>0&&t("div",{class:"targets",children:[a.map(({name:v})=>t("span",{class:"tag",children:v},v)),t("button",{type:"button",class:"link",onClick:()=>i([]),children:r(`Remove the files
移除文件`)})]}),m.error&&t(k,{tone:"bad",children:m.error}),t("div",{class:"ends",children:[t("button",{type:"button",onClick:()=>u.current?.click(),children:r(`Open a file
打开文件`)}),t("input",{type:"file",multiple:!0,hidden:!0,ref:u,onChange:({currentTarget:v})=>{y(v.files),v.value=""}}),t("button",{type:"submit",class:"primary",disabled:m.busy===!0||!l&&a.length===0,children:r(`Open in the editor
放入编辑器`)})]})]})})}z(["leader","主节点"]);var dd=400,ud=1e3;async function pd({name:e,text:n,variables:o,shadow:s},a){let{values:i,bad:l}=xi(o);if(l)throw new Se(r(`Line {n} of the variables must have the form NAME=VALUE.
变量的第 {n} 行不是 NAME=VALUE 格式。`,{n:l}),400);return M("POST",C("/v1/plan",{namespace:a,with_body:!0}),{files:[{name:e,text:n}],variables:i,shadow:s})}function Ao({name:e,text:n,variables:o,shadow:s},a){let[i,l]=_({answered:""}),[c,m]=_(0),d=H({busy:!1,missed:!1,took:0});te(()=>{let p=0,y=()=>{p=0,m(g=>g+1)};return ka(()=>({on:["job","pool","leader"]}),()=>p||=setTimeout(y,Math.max(ud,Ra(d.current.took))))},[]),te(()=>{if(!i.error||!ao(i.error))return;let p=setTimeout(()=>m(y=>y+1),en);return()=>clearTimeout(p)},[i]);let u=JSON.stringify([e,n,o,s,a]);return te(()=>{let p=d.current,g=setTimeout(()=>{if(p.missed=p.busy)return;p.busy=!0;let b=performance.now();pd({name:e,text:n,variables:o,shadow:s},a).then(v=>l({answered:u,plan:v}),v=>l({answered:u,error:Q(v)})).finally(()=>{p.busy=!1,p.took=performance.now()-b,p.missed&&m(v=>v+1)})},dd);return()=>clearTimeout(g)},[u,e,n,o,s,a,c]),{...i,request:u}}var yt=100,On=({jobs:e,pools:n=[],receivers:o=[],declared:s=[]})=>e.some(a=>a.action!=="none")||[...n,...o,...s].some(({changed:a})=>a),Lo=({created:e,changed:n})=>e?"create":n?"update":"none",No=({of:e})=>e.length>yt?t(J,{children:r(`and {n} more
另有 {n} 项`,{n:e.length-yt})}):null;function Ci({of:e=[]}){return t(f,{children:e.slice(0,yt).map(n=>t(k,{tone:"warn",children:n},n))})}function Si({error:e,onReveal:n}){return e.diagnostics.length===0?t(k,{tone:"bad",children:e.message}):t(f,{children:[e.diagnostics.slice(0,yt).map((o,s)=>t(k,{tone:o.warning?"warn":"bad",children:[o.line>0&&t("button",{class:"link place",onClick:()=>n(o),children:[o.file,":",o.line,":",o.column]})," ",t("strong",{lang:"en",children:o.summary}),t("p",{lang:"en",children:o.detail})]},s)),t(No,{of:e.diagnostics})]})}function fd({change:e}){let n=o=>t(S,{at:o,zone:e.timezone});return t(ne,{rows:[[r(`Last run
上次运行`),n(e.last_run)],[r(`Next run before the change
变更前的下次运行`),n(e.old_next)],[r(`Next run after the change
变更后的下次运行`),n(e.new_next)],[r(`Will be recorded as missed
将记为错过`),e.missed&&n(e.missed)]]})}function hd({job:e,zone:n}){return t("section",{class:"planned",children:[t("h3",{children:[t(R,{state:e.action})," ",t(Pe,{id:T(e.job)}),e.paused&&t(R,{state:"paused"}),e.shadow&&t(R,{state:"shadow"})]}),!!e.changes?.length&&t(io,{changes:e.changes}),e.time_change&&t(fd,{change:e.time_change}),!!e.next?.length&&t("small",{children:r(`Due next
即将触发`)}),!!e.next?.length&&t("ol",{"aria-label":r(`Due next
即将触发`),children:e.next.map(o=>t("li",{children:t(S,{at:o,zone:n})},o))})]})}function Ri({of:e=[]}){return t(f,{children:e.slice(0,yt).map(n=>t("section",{class:"planned",children:[t("h3",{children:[t(R,{state:Lo(n)})," ",r(`Receiver {name}, {kind}
接收方 {name}（{kind}）`,{name:T(n),kind:n.kind})]}),n.attributes&&t("small",{children:n.attributes.join(", ")})]},T(n)))})}function Pi({of:e=[]}){return t(f,{children:e.slice(0,yt).map(({kind:n,namespace:o,name:s="",...a})=>t("section",{class:"planned",children:t("h3",{children:[t(R,{state:Lo(a)})," ",n==="calendar"?r(`Calendar {name}
日历 {name}`,{name:T({namespace:o,name:s})}):n==="executor_app"?r(`Executor app {name}
执行器应用 {name}`,{name:T({namespace:o,name:s})}):r(`Defaults for namespace {namespace}
命名空间 {namespace} 的默认值`,{namespace:o})]})},`${n} ${o}/${s}`))})}function Ai({of:e}){return t("section",{class:"planned notes",children:[t("h3",{children:r(`Import notes
导入说明`)}),e.length===0&&t("p",{class:"muted",children:r(`Everything was converted.
所有内容均已转换。`)}),e.slice(0,yt).map(({file:n,line:o,level:s,message:a},i)=>t("p",{children:[t(R,{state:s})," ",t("span",{class:"mono",children:o?`${n}:${o}`:n})," ",t("span",{lang:"en",children:a})]},i)),t(No,{of:e})]})}function Oo({plan:e}){let n=({job:s})=>e.apply?.jobs?.find(({namespace:a,name:i})=>a===s.namespace&&i===s.name)?.schedules?.find(a=>a.timezone)?.timezone,o=e.jobs.toSorted((s,a)=>+(s.action==="none")-+(a.action==="none"));return t(f,{children:[t(Ci,{of:e.warnings}),e.pools?.map(s=>t("section",{class:"planned",children:t("h3",{children:[t(R,{state:Lo(s)})," ",r(`Pool {name}, limit {n}
资源池 {name}，上限 {n}`,{name:s.name,n:s.limit})]})},s.name)),t(Ri,{of:e.receivers}),t(Pi,{of:e.declared}),o.slice(0,yt).map(s=>t(hd,{job:s,zone:n(s)},T(s.job))),t(No,{of:o}),!On(e)&&t(J,{children:r(`Nothing would change.
没有任何变更。`)})]})}function Li({answer:e}){return t("div",{class:"saved",role:"status",children:[t(k,{tone:"info",children:r(`Saved.
已保存。`)}),t(Ci,{of:e.warnings}),t(Ri,{of:e.receivers}),t(Pi,{of:e.declared}),e.items.slice(0,yt).map(n=>t("section",{class:"planned",children:t("h3",{children:[t(R,{state:Lo(n)})," ",t(on,{id:T(n.job)}),n.shadow&&t(R,{state:"shadow"}),t("span",{class:"muted",children:r(`Version {version}
版本 {version}`,{version:String(n.version)})})]})},T(n.job))),t(No,{of:e.items})]})}var Vr="(form)";async function Ur(e,n){let o=await M("GET",G(e,"",{version:n}));return o.inherits_notify&&o.spec&&(o.spec.notify=o.spec.notify?.filter(({task:s})=>s)),o}function $o({apply:e},n){return M("PUT","/v1/jobs",{...e,expect:n.length>0?n:void 0})}var $n=async e=>(await M("POST","/v1/print",{job:e})).text??"";function Ni(e,n){let o=`${e} ${n}`,[s,a]=_({});return te(()=>{if(!n)return;let i=!1;return Ur(e,n).then(({spec:l={}})=>$n(l)).then(l=>i||a({data:l,of:o}),l=>i||a({error:Q(l),of:o})),()=>{i=!0}},[e,n,o]),s.of===o?s:{}}function jo(e){let n=e?G(e,"/versions"):null,{data:o,of:s}=x(n,{on:["job"],job:e});return s===n&&o?.items||[]}var Gr=e=>e.replace(/^([\da-f]{12})[\da-f]{28,52}(?=-dirty$|$)/,"$1");function Fo({versions:e,form:n}){let{file:o="",commit:s}=e.find(a=>a.commit)??e[0]??{};return s?t(k,{tone:"warn",children:r(`This job comes from Git ({file}, commit {commit}). Change it there: the next apply from Git undoes a change that is made here.
此作业来自 Git（{file}，提交 {commit}）。请在 Git 中修改：下次从 Git 应用时，在此处所做的更改会被覆盖。`,{file:o,commit:Gr(s)})}):!n||!o||o===Vr?null:t(k,{tone:"info",children:r(`This job was applied from {file}. The form keeps all settings, but not the comments and variables of that file.
此作业应用自 {file}。表单会保留所有设置，但不保留该文件中的注释和变量。`,{file:o})})}var gd=`job "hello" {
  schedule {
    cron     = "30 2 * * *"
    timezone = "Europe/Berlin"
  }

  task "greet" {
    driver  = "shell"
    command = "echo hello from $ROTA_NODE"
  }
}
`,Oi=()=>h("calendar")?Xn(h("calendar")):h("pool")&&Kn(h("pool"));function bd(e){let n=vi();return n?{...n,fromForm:!0}:{...Zn("sessionStorage",e)}}function Qr({original:e,version:n,namespace:o}){let s=`draft ${Oi()||h("job")}`,[a,i]=_(()=>bd(s)),[l,c]=_({}),[m,d]=_(),[u,p]=_(),[y,g]=_(!1),b=H(null),v={...e,...a},{plan:w,error:$,request:Y,answered:re}=Ao(v,o),ee=re===Y,_e=l.saved?.request===Y?l.saved.answer:void 0;ue(()=>Ot("sessionStorage",s,_e?void 0:a),[s,a,_e]);let it=oe=>{i(je=>({...je,...oe,base:je.base??(oe.text===void 0?void 0:n)})),c(je=>({...je,saved:void 0})),d(void 0)},Ht=oe=>c({error:Q(oe).message}),He=ye({to:"apply"}),Cn=ee&&w!==void 0&&On(w)&&!l.busy&&!_e,Lt=async()=>{if(!w)return;c({busy:!0});let oe=n===void 0?[]:w.jobs.filter(({job:Ve})=>T(Ve)===h("job")),je=await $o(w,oe.map(({job:Ve,action:xt})=>({job:Ve,version:xt==="create"?0:n??0})));c({saved:{request:Y,answer:je}}),a.fromForm&&Ot("sessionStorage",Ro(h("job")),void 0),i(Ve=>({...Ve,base:je.items.find(({job:xt})=>T(xt)===h("job"))?.version??Ve.base})),no()},Me=oe=>{let je=oe.files?.[0];je&&Po(je).then(Ve=>it({name:je.name,text:Ve,notes:void 0}),Ve=>d(Q(Ve).message)),oe.value=""},Vt=t(f,{children:[v.text!==e.text&&!_e&&t("button",{onClick:()=>i({}),children:r(`Discard changes
放弃修改`)}),t("button",{onClick:()=>b.current?.click(),children:r(`Open a file
打开文件`)}),t("button",{"aria-disabled":He!=="",title:He||void 0,onClick:()=>g(!He),children:r(`Import
导入`)}),y&&t(_i,{onImported:it,onClose:()=>g(!1)}),t("input",{type:"file",hidden:!0,ref:b,onChange:oe=>Me(oe.currentTarget)})]}),Nt=t(f,{children:[t("label",{class:"shadow-mode",title:r(`New jobs record their scheduled times, but start no runs until you release them.
新作业只记录计划时间，转为正式之前不启动运行。`),children:[t("input",{type:"checkbox",checked:v.shadow??!1,onChange:oe=>it({shadow:oe.currentTarget.checked})}),r(`Shadow mode
影子模式`)]}),t(so,{class:"primary save",off:!Cn,denied:He,onClick:()=>{Lt().catch(Ht)},children:r(`Save
保存`)})]});return t("div",{class:"columns workbench",children:[t(P,{title:v.name,actions:Vt,children:[t(un,{label:r(`Job file
作业文件`),text:v.text,onChange:oe=>it({text:oe}),diagnostics:ee?$?.diagnostics.filter(({file:oe})=>oe===v.name):void 0,reveal:u}),t("div",{class:"card-foot",children:[t("label",{class:"field",children:[r(`Namespace
命名空间`),t("input",{value:h("ns"),placeholder:o,onInput:oe=>ke({ns:oe.currentTarget.value})})]}),t("label",{class:"field",children:[r(`Variables
变量`),t("textarea",{rows:1,placeholder:"NAME=VALUE",value:v.variables,onInput:oe=>it({variables:oe.currentTarget.value})})]})]})]}),t(P,{title:r(`Planned changes
保存后的效果`),actions:Nt,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":r(`Planned changes
保存后的效果`),"aria-busy":!ee,children:[a.base!==void 0&&n!==void 0&&n>a.base&&t(k,{tone:"warn",children:r(`You started editing version {base}. Saving will replace version {version}, which was applied after that.
您的修改基于版本 {base}。保存将覆盖此后应用的版本 {version}。`,{base:String(a.base),version:String(n)})}),$r.value&&t(k,{tone:"warn",children:$r.value}),l.error&&t(k,{tone:"bad",children:l.error}),m&&t(k,{tone:"bad",children:m}),_e&&t(Li,{answer:_e}),He&&t(k,{tone:"info",children:He}),$&&!He&&t(Si,{error:$,onReveal:oe=>p({...oe})}),a.notes&&t(Ai,{of:a.notes}),w&&!_e&&t(Oo,{plan:w})]})})]})}var yd=({form:e,text:n,verified:o})=>e==="json"||!o&&/\b(var|local)[.[]|\bfile\(/.test(n);function wd({job:e,source:n,namespace:o}){let s=yd(n)&&h("form")!=="hcl",a=Ni(e,s?n.version:0),{name:i}=we(e);return t(f,{children:[s&&n.form==="hcl"&&t(k,{tone:"info",children:[r(`The job's file uses variables or other files, so the editor shows their values.
此作业的文件使用了变量或其他文件，因此编辑器显示的是它们的值。`)," ",t("a",{href:N({form:"hcl"}),children:r(`Edit the original source
编辑应用时的原文`)})]}),t(q,{of:s?a:{data:n.text},children:l=>t(Qr,{version:n.version,original:{name:`${i}.${s?"hcl":n.form}`,text:l,variables:""},namespace:o})})]})}function vd({address:e,namespace:n}){let o=x(e,{on:["audit"]});return t(q,{of:o,children:({file:{name:s="",text:a=""}})=>t(Qr,{original:{name:s,text:a,variables:""},namespace:n})})}function kd(){let e=h("job"),n=e?G(e,"/source"):null,o=x(n,{on:["job"],job:e}),s=jo(e),a=e||h("calendar"),i=h("ns").trim()||(a?we(a).namespace:Xt()),l=Oi(),c=!l&&t("a",{class:"button",href:C("/ui/edit",{job:e}),children:r(`Use the form
使用表单`)});return t(j,{title:r(`Apply
应用`),actions:c,fill:!0,children:[t(Fo,{versions:s}),St.value?l?t(vd,{address:l,namespace:i},[St.value,l].join()):e?t(q,{of:o.error||o.of===n?o:{},children:m=>t(wd,{job:e,source:m,namespace:i},[St.value,e].join())}):t(Qr,{original:{name:"jobs.hcl",text:gd,variables:""},namespace:i},St.value):t(xe,{})]})}var $i=/^(?:: (?=run ))?(job|run|node|worker|pool|calendar|receiver|secret|token|executor app) ([^\s,:]+)/;function ji(e,n){if(!`${Zr.applied} ${Zr.backfilled}`.split(" ").includes(e.command))return[e];let[,o="",s=""]=/^([^:]*)(.*)$/s.exec(e.subject??"")??[],a=o.split(", ").map(l=>l+s),i=a.filter(l=>l.includes(n));return(i.length>0?i:a).map(l=>({...e,subject:l}))}function Fi({command:e,subject:n=""}){let o=[],s=n;for(let i=$i.exec(s);i;i=$i.exec(s)){let[l,c="",m=""]=i;o.push({kind:c,name:m}),s=s.slice(l.length)}let a=e.endsWith("_silence")?/: silence (\w+)/.exec(s):null;return a&&(o.push({kind:"silence",name:a[1]??""}),s=s.replace(a[0],"")),{objects:o,rest:s.replace(/: (pause|resume|approved|rejected)(?=$| until|, reason)/,"").replace(/^[,:]? /,"")}}var Zr={applied:"put_jobs apply_file apply_receivers apply_declared",deleted:"delete_job delete_pool delete_calendar delete_receiver delete_executor_app delete_secret delete_quota",activated:"release_job",started:"start_run run_command",cancelled:"cancel_run abort_run",retried:"retry_run retry_run_with retry_shards",modified:"set_parallel update_run put_settings set_node_status set_node_labels advance_scaling",backfilled:"queue_backfills",backfills_cancelled:"cancel_backfills",drained:"drain_node",confirmed_dead:"confirm_dead",paused:"pause_handover",secured:"secure_cluster",set:"put_secret put_quota set_clock",released:"release_times",dismissed:"dismiss_failures",erased:"erase_history",created:"put_token",revoked:"delete_token",ended:"end_sessions expire_silence",silenced:"put_silence",enrolled:"register_worker",backup_restored:"restore_backup"};function Ei({command:e,subject:n=""}){return e==="set_paused"||e==="pause_many"?/^(?!.*, reason: ).*: resume$/.test(n)?"resumed":"paused":e==="decide_approval"?n.endsWith(": approved")?"approved":"rejected":e==="queue_backfills"&&n.endsWith(": heal")?"healed":Object.entries(Zr).find(([,o])=>o.split(" ").includes(e))?.[0]??e}function xd({kind:e,name:n}){let{namespace:o,name:s}=we(n);return{node:Sn(n),worker:Sn(n),pool:Qt(n),calendar:Zt(n),receiver:C("/ui/receivers",{ns:o,name:s}),secret:C("/ui/secrets",{ns:o,name:s}),token:ye({to:"administer"})?void 0:C("/ui/tokens",{name:n}),silence:C("/ui/silences",{id:n,ended:1}),"executor app":C("/ui/executors",{ns:o,app:s})}[e]}function Td({object:e}){let{kind:n,name:o}=e;if(n==="job")return t(Xe,{id:T(we(o))});if(n==="run")return t(X,{id:o});let s=xd(e);return t(s?"a":"span",{class:"name",href:s,title:o,children:t(Pe,{id:o})})}function _d(e){return{job:r(`Job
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
应用`)}[e]??e}function Di({row:e}){let{objects:n,rest:o}=Fi(e);return n.length===0?t(E,{text:o}):t("span",{class:"audited",title:dt(e.subject??""),children:[n.map((s,a)=>t(f,{children:[t("small",{children:_d(s.kind)}),t(Td,{object:s})]},a)),o&&t("span",{class:"details",children:dt(o)})]})}function Kr({of:{principal:e,kind:n,claimed:o,address:s}}){let a=[e&&L(n),o&&r(`name not verified
名称未经验证`),s].filter(Boolean).join(" · ");return t("span",{title:`${e??L(n)} · ${a}`,children:[e??L(n)," ",t("small",{children:a})]})}var Cd=()=>[{title:r(`Time
时间`),width:an(),cell:e=>t(S,{at:e.time})},{title:r(`Change
操作`),width:130,cell:e=>t("span",{title:e.command,children:L(Ei(e))})},{title:r(`Subject
对象`),cell:e=>t(Di,{row:e})},{title:r(`By
操作者`),share:18,cell:e=>t(Kr,{of:e})}];function Sd(){let e={subject:h("subject").trim(),principal:h("principal").trim()},n=de("/v1/audit",e,{on:["audit"]}),o=n.rows?.flatMap(s=>ji(s,e.subject));return t(j,{title:r(`Audit
审计`),fill:!0,children:[t(me,{children:[t(gt,{name:"subject",label:r(`Filter by subject
按对象筛选`),main:!0}),t(gt,{name:"principal",label:r(`Exact user
操作者（全名）`)})]}),t(cn,{list:{...n,rows:o,data:n.data&&{...n.data,items:o??[]}},label:r(`Audit
审计`),columns:Cd(),keyOf:({seq:s,subject:a=""})=>`${s} ${a}`,empty:r(`No change matches the filter.
没有符合条件的操作。`)})]})}var Rd=.85;function Ue({used:e,limit:n,text:o}){let s=n>0?Math.min(e/n,1):0;return t("span",{class:"meter",children:[t("span",{class:"track",children:t("span",{class:s>=Rd?"warn":"busy",style:{width:`${s*100}%`}})}),o??`${A(e)} / ${A(n)}`]})}function jn(e){let n=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4),o=e/1024**n;return`${o.toFixed(n>0&&o<10?1:0)} ${["B","KiB","MiB","GiB","TiB"][n]??""}`}var Xr=(e=0)=>`${Math.round(e*100)}%`,Pd=e=>`${e.days?.join(",")??""} ${[e.from,e.to].join("–")} ${e.timezone??"UTC"}: ${r(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min,max:e.max})}`;function Ad({steps:e}){return t("span",{class:"spaced",children:e.map(({request:n,state:o,name:s,error:a})=>t("span",{title:a,children:t(R,{state:o,children:[s,L(o),a].filter(Boolean).join(" · ")})},n))})}var Ld=()=>[{title:r(`Time
时间`),width:be,cell:({at:e})=>t(S,{at:e})},{title:r(`Decision
决策`),width:190,cell:({kind:e,nodes:n,want:o})=>`${e==="up"?r(`Scale up
扩容`):r(`Scale down
缩容`)} ${n} → ${o}`},{title:r(`Load
负载`),width:80,show:"minor",cell:({load:e})=>Xr(e)},{title:r(`Reason
原因`),cell:({reason:e})=>t(E,{text:e})},{title:r(`Steps
步骤`),cell:Ad}];function Nd({events:e}){let n=e.flatMap(({steps:o})=>o.flatMap(({state:s,request:a})=>s==="missing"?a:[])).join(", ");return n===""?null:t(k,{tone:"bad",children:[r(`Scaling up is suspended, because the machines of {requests} have not joined. Terminate them at the provider, then run:
已停止购买：{requests} 的机器未加入。请先在提供方释放它们，然后执行：`,{requests:n})," ",t("code",{children:"rota autoscale resume"})]})}function Od({settings:e}){let n=x("/v1/nodes/summary",{on:["node","run"],every:5e3}).data,o=s=>n?n.servers[s]+n.workers[s]:0;return t("div",{class:"card padded",children:t(ne,{rows:[[r(`Provider
提供方`),e.provider?L(e.provider):r(`off
已关闭`)],[r(`Nodes ready
就绪节点`),n&&String(o("ready_for_jobs"))],[r(`Load
负载`),n&&t(Ue,{used:o("load"),limit:o("capacity")})],[r(`Limits
范围`),e.provider&&r(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min??0,max:e.max??0})],[r(`Limits by time of day
分时段范围`),e.hours?.map(Pd).join(" · ")],[r(`New nodes per hour
每小时最多新增`),e.max_per_hour],[r(`Managed join tokens
所管理工作节点的加入令牌`),e.worker_tokens?.join(", ")],[r(`Scale up above
扩容阈值`),e.provider&&Xr(e.scale_up_at)],[r(`Scale down below
缩容阈值`),e.provider&&Xr(e.scale_down_at)],[r(`Window
观察窗口`),e.provider&&bt(e.window)],[r(`Scale-up cooldown
扩容冷却`),e.provider&&bt(e.up_cooldown)],[r(`Scale-down cooldown
缩容冷却`),e.provider&&bt(e.down_cooldown)]]})})}function $d(){let e=x("/v1/autoscale",{on:["node","audit"],every:5e3});return t(j,{title:r(`Autoscaling
自动伸缩`),children:t(q,{of:e,children:({settings:n,events:o})=>t(f,{children:[t(Nd,{events:o}),t(ge,{of:e.data}),t(Od,{settings:n}),t(P,{title:r(`Decisions
决策`),children:n.provider||o.length>0?t(D,{label:r(`Decisions
决策`),columns:Ld(),rows:o,keyOf:({index:s})=>String(s),empty:r(`None yet.
暂无。`)}):t(J,{children:[t("p",{children:r(`Autoscaling is off. An admin can turn it on with:
自动伸缩未开启。管理员可用以下命令开启：`)}),t("code",{children:"rota autoscale set --help"})]})})]})})})}z(["off","已关闭"]);var Yr=["30 2 * * *","*/15 9-17 * * MON-FRI","0 6 1 * *","@weekly"],jd=["UTC",...Intl.supportedValuesOf("timeZone")];function Fd({dst:e}){if(!e)return null;let n=e==="gap"?r(`The clock change skips this time, so the job runs right after the change.
该时间被时钟跳过，因此在其后立即运行。`):r(`This time occurs twice because of the clock change.
该时间会出现两次。`);return t("span",{class:"spaced",title:n,children:[t(R,{state:"late",children:L(e)}),n]})}var Ed=e=>[{title:r(`Due
计划时间`),width:be,cell:({time:n})=>t(S,{at:n,zone:e})},{title:e,width:230,show:"minor",cell:({time:n})=>t("span",{class:"mono local",children:n})},{title:r(`From now
距现在`),width:130,cell:({time:n})=>t(nn,{at:n})},{title:r(`Daylight saving
夏令时`),cell:Fd}];function es({name:e,label:n,placeholder:o,list:s}){return t("label",{class:"field",children:[n,t("input",{name:e,class:e==="expr"?"mono":"","data-key":e==="expr"?"/":void 0,list:s,value:h(e),placeholder:o,spellcheck:!1,autocomplete:"off",onInput:a=>ke({[e]:a.currentTarget.value})})]})}function Dd(){let e=h("expr").trim()||Yr[0],n=h("tz").trim()||"UTC",o=x(C("/v1/cron",{expr:e,tz:n,after:h("after").trim(),lang:se.value}),{every:1e4});return t(j,{title:r(`Cron
Cron`),zone:Z(void 0,n),children:[t("div",{class:"card padded cron",children:[t(es,{name:"expr",label:r(`Expression
表达式`),placeholder:Yr[0]??""}),t(es,{name:"tz",label:r(`Time zone
时区`),placeholder:n,list:"zones"}),t(es,{name:"after",label:r(`After
之后`),placeholder:"2027-03-27T00:00:00Z"}),t("datalist",{id:"zones",children:jd.map(s=>t("option",{value:s},s))}),t("p",{class:"spaced",children:[t("span",{class:"muted",children:r(`Minute, hour, day of month, month, day of week; or with seconds first. Try:
依次为分、时、日、月、星期，最前面可加秒。例如：`)}),Yr.map(s=>t("a",{class:"tag mono",href:N({expr:s}),children:s},s))]})]}),t(q,{of:o,children:({words:s,timezone:a,times:i})=>t(P,{title:s,class:"cron-times",children:t(D,{label:r(`Due times
计划时间`),columns:Ed(a),rows:i,keyOf:({time:l})=>l,empty:r(`This expression has no future times.
不会再触发。`)})})})]})}function Eo({to:e,requires:n}){return ye(n)?null:t("a",{class:"button",href:e,children:[t(ae,{name:"edit"}),r(`Edit
编辑`)]})}var Do=({of:e,text:n})=>e.error?.status===404?t(k,{tone:"info",children:n}):t(ie,{of:e}),Io=({file:e})=>t(P,{title:r(`Definition
定义`),class:"source",children:t(un,{label:r(`Definition
定义`),text:e.text??""})}),ts=50,Id=()=>[{title:r(`Job
作业`),cell:e=>t(on,{id:T(e)})},{title:r(`State
状态`),width:150,cell:e=>t(wo,{job:e})},{title:r(`Next
下次触发`),width:be,show:"minor",cell:e=>t(S,{at:e.next,job:T(e)})}];function Mo({ns:e,...n}){let o=C("/v1/jobs",{namespace:e??"*",...n,brief:!0,per_page:ts}),s=x(o,{on:["job"]}),a=s.data?.total??0,i=a>0&&t(f,{children:[a>ts&&t("span",{class:"muted",children:r(`Only the first {n} are shown.
仅显示前 {n} 个。`,{n:ts})}),t("a",{href:C("/ui/jobs",{ns:e,...n}),children:r(`{n} job|{n} jobs
{n} 个作业`,{n:a})})]});return t(P,{title:r(`Jobs that use it
使用它的作业`),actions:i,class:"users",children:[t(ie,{of:s}),t(D,{tall:!0,label:r(`Jobs that use it
使用它的作业`),columns:Id(),rows:s.data?.items??(s.error&&[]),keyOf:T,empty:!s.error&&r(`No job uses it.
没有作业使用它。`)})]})}var Md=e=>t("a",{class:"name",href:Zt(e),title:e,children:t(Pe,{id:e})}),Jd=()=>[{title:r(`Name
名称`),text:e=>V(T(e)),cell:e=>Md(T(e))},{title:r(`Country
国家或地区`),width:110,cell:({country:e})=>t(E,{text:e})},{title:r(`Holiday entries
假日条目`),width:140,show:"minor",cell:({holidays:e=[]})=>A(e.length)},{title:r(`Workday entries
工作日条目`),width:140,show:"minor",cell:({workdays:e=[]})=>A(e.length)},{title:r(`Warning
警告`),cell:({warning:e})=>t(E,{text:e})}];function Bd(){let e=de("/v1/calendars",et(),{on:["audit"]});return t(j,{title:r(`Calendars
日历`),children:[t("p",{class:"description",children:r(`A calendar defines working days and holidays. A schedule refers to it with only_on.
日历定义工作日和假日，计划通过 only_on 引用它。`)}),t(ut,{}),t(Oe,{label:r(`Calendars
日历`),list:e,columns:Jd(),keyOf:T,empty:r(`There are no calendars. Define one with a calendar block in a job file.
还没有日历。可在作业文件中用 calendar 块定义。`)})]})}function qd({id:e}){let n=x(Xn(e),{on:["audit"]}),{namespace:o,name:s}=we(e),{calendar:a,file:i}=n.data??{},l=i&&t(Eo,{to:C("/ui/apply",{calendar:e}),requires:{to:"apply",namespace:o}});return t(j,{title:r(`Calendar {name}
日历 {name}`,{name:V(e)}),actions:l,children:[t(Do,{of:n,text:r(`This calendar does not exist. It may have been deleted.
此日历不存在，可能已被删除。`)}),a?.warning&&t(k,{tone:"warn",children:t("span",{lang:"en",children:a.warning})}),i&&t(Io,{file:i}),i?t(Mo,{ns:o,calendar:s}):!n.error&&t(xe,{})]})}var zd=({name:e,jobs:n})=>n>0&&!Qe.value?.isolated?t("a",{href:C("/ui/jobs",{pool:e}),children:A(n)}):A(n),Wd=()=>[{title:r(`Pool
资源池`),cell:({name:e})=>t("a",{class:"name",href:Qt(e),title:e,children:e})},{title:r(`In use
已使用`),cell:({used:e,limit:n})=>t(Ue,{used:e,limit:n})},{title:r(`Free
空闲`),width:110,show:"minor",cell:({used:e,limit:n})=>A(Math.max(n-e,0))},{title:r(`Jobs
作业`),width:110,cell:zd}];function Hd(){let e=x("/v1/pools?per_page=1000",{on:["pool"]});return t(j,{title:r(`Pools
资源池`),fill:!0,children:[t("p",{class:"description",children:r(`A pool limits how many of the tasks that use it run at the same time, across all jobs and nodes.
资源池限制使用它的任务的并发量，不区分作业和节点。`)}),t(ie,{of:e}),t(D,{main:!0,label:r(`Pools
资源池`),columns:Wd(),rows:e.data?.items??(e.error&&[]),keyOf:({name:n})=>n,empty:!e.error&&r(`There are no pools. Define one with a pool block in a job file.
还没有资源池。可在作业文件中用 pool 块创建。`)})]})}function Vd({name:e}){let n=x(Kn(e),{on:["pool"]}),{pool:o,file:s}=n.data??{},a=o&&t(Eo,{to:C("/ui/apply",{pool:e}),requires:{to:"administer"}});return t(j,{title:r(`Pool {name}
资源池 {name}`,{name:e}),actions:a,children:[t(Do,{of:n,text:r(`This pool does not exist. It may have been deleted.
此资源池不存在，可能已被删除。`)}),o&&t(ne,{rows:[[r(`In use
已使用`),t(Ue,{used:o.used,limit:o.limit})]]}),s&&t(Io,{file:s}),o?t(Mo,{pool:e}):!n.error&&t(xe,{})]})}var Ii={node_lost:"节点失联",no_leader:"集群没有主节点",clock_off:"时钟有偏差",disk_full:"磁盘空间不足",receiver_failing:"无法向通知接收方发送消息",node_faulty:"节点无法启动任务",scaling_stuck:"自动伸缩停滞",node_behind:"节点的状态落后",name_conflict:"多个节点使用同一名称",node_awaited:"有作业在无限期等待一个失联的节点",node_out_of_service:"节点长期停用",node_failing:"节点上的作业全部失败",no_ready_node:"没有就绪的节点",voter_lost:"有投票节点无法访问",voter_off:"停用的投票节点长期无法访问",state_differs:"服务器之间的状态不一致",spent_times:"时钟回拨后，部分计划时间不会再次运行",output_copies:"输出副本滞后或无法保存",slow_disk:"磁盘写入缓慢",elections:"主节点选举过于频繁",backup:"备份失败或缺失",upgrade:"日志格式无法升级",crash_loop:"agent 反复崩溃",certificate:"证书即将过期或已过期",token:"令牌即将过期或已过期",bulk_pause:"批量暂停仍未结束",quota_full:"命名空间的配额已满",job_failing:"作业持续失败",job_missed:"作业错过了计划时间",job_paused:"作业长期暂停",schedule_ends:"作业的计划即将结束",run_waiting:"运行等待过久",run_blocked:"运行受阻",run_slow:"运行缓慢",shard_failed:"运行中有分片失败",work_undone:"有计划时间的工作未完成",long_task:"任务的运行时间远超平常",approval:"审批等待过久",poll:"轮询等待过久",awaited_run:"等待其他运行过久",backfill_blocked:"回填队列受阻",notify_failing:"notify 块的通知发送失败",heartbeat_withheld:"心跳已暂停发送",calendar_ends:"日历缺少未来的日期",no_executor:"应用没有已注册的执行器",no_app:"作业所需的执行器应用未声明",no_secret:"所需的机密不存在或不可用",no_node:"没有节点满足作业的要求",pool_too_small:"资源池小于任务所需",quota_too_small:"命名空间的配额小于任务所需",broken_link:"作业依赖的另一个作业不存在或不可用",upstream_idle:"作业依赖的另一个作业目前不运行",upstream_unscheduled:"上游作业已没有计划",unscheduled_wait:"所等待的作业没有相应的计划",successes_dropped:"任务与参数的组合过多，最早的成功记录已被丢弃",never_due:"作业永远不会到期",no_receiver:"命名空间没有通知接收方",path_trigger:"路径触发器无法读取目录或提交运行",boot_trigger:"开机触发器无法提交运行",reload:"重新加载配置被拒绝",schedule:"主节点无法计算作业的计划时间",call_refused:"对作业的调用被拒绝",worker_refused:"工作节点被拒绝加入",snapshot:"节点无法写入快照",setting:"agent 的配置项引用了本机没有的内容",key_file:"密钥文件缺少所需的密钥",storage:"节点无法保存任务的文件",fence:"主节点无法强制关闭失联的节点",gossip:"gossip 无法到达其他服务器",archive_gap:"服务器的归档不完整",archive_loss:"部分归档记录已丢失"};function Mi({problem:e="",subject:n="",node:o,job:s,text:a}){if(!Object.hasOwn(Ii,e))return a;let i=!["",o,s,e].includes(n)&&!n.startsWith("group/");return`${Ii[e]??""}${i?`：${n}`:""}`}z(["leader","主节点"]);function Ud({from:e,until:n,restarted:o}){let s=U(O(n)-O(e)),a=o?r(`for at most {duration}; nodes were down
最多持续{duration}，期间节点停机`,{duration:s}):r(`for {duration}
持续{duration}`,{duration:s});return{id:`outage ${e??""}`,at:O(e),kind:"leader",state:"no_leader",subject:"",detail:a}}var ns=[["leader","leader_elected,leader_transferred"],["node","node_joined,node_lost,node_stopped,node_back,node_left,agent_restarted,agent_crashed,version_changed"],["problem","problem_started,problem_ended"],["cluster","format_raised,clock_set,backup_restored"]];function Gd(e,n){let{from:o,to:s,problem:a,text:i,kind:l}=e;return n==="problem"?se.value==="zh"?Mi(e):`${L(a??"")}: ${i}`:l==="agent_crashed"?r(`Restarted after a crash, a kill or a power cut
在崩溃、被强制终止或断电后重新启动`):o?s?`${o} → ${s}`:l==="backup_restored"?r(`Backup of {from}
{from} 的备份`,{from:o}):r(`Previously {from}
此前为 {from}`,{from:o}):""}function Qd(e){let{seq:n,at:o,kind:s,node:a="",namespace:i,job:l,more:c=0,more_nodes:m=[]}=e,d=ns.find(([,y])=>y.split(",").includes(s))?.[0]??"cluster",u=c>0&&r(`Other workers: {more} ({names})
另有 {more} 个工作节点（{names}）`,{more:c,names:m.join(", ")+(c>m.length?", …":"")}),p=[Gd(e,d),u].filter(Boolean).join(" · ");return{id:`history ${n}`,at:O(o),kind:d,state:s,subject:a,detail:p,original:d==="problem"?e.text:void 0,job:i&&l?T({namespace:i,job:l}):void 0}}var Zd=()=>[{title:r(`Time
时间`),width:be,cell:({at:e,job:n})=>t(S,{at:e,job:n})},{title:r(`Kind
类型`),width:110,show:"minor",cell:({kind:e})=>L(e)},{title:r(`Event
事件`),width:170,cell:({state:e})=>t(R,{state:e})},{title:r(`Subject
对象`),share:16,cell:({subject:e,job:n})=>n?t(Xe,{id:n}):e?t(_t,{names:[e]}):t(Te,{})},{title:r(`Details
详情`),cell:({subject:e,job:n,detail:o,original:s})=>t(E,{text:[n&&e,o].filter(Boolean).join(" · "),original:s,job:n})},{title:r(`Run
运行`),width:134,show:"minor",cell:({run:e})=>t(X,{id:e})}],Kd="draining,maintenance,standby,faulty";function Xd(){let e=ns.find(([u])=>u===h("kind"))?.[1],n=x(C("/v1/cluster-events",{kinds:e,per_page:1e3}),{on:["leader","node"],every:5e3}),o=x("/v1/outages",{on:["leader"],every:1e4}),s=x("/v1/nodes?role=server&per_page=1000",{on:["node"]}),a=x(`/v1/nodes?role=worker&state=${Kd}&per_page=1000`,{on:["node"]}),i=x("/v1/notifications?namespace=*&per_page=1000",{on:["notification"]}),l=[n,o,s,a,i],[c]=[n.data,o.data,i.data].sort((u,p)=>O(p?.incomplete?.complete_from)-O(u?.incomplete?.complete_from)),m=[...n.data?.items.map(Qd)??[],...ba.value,...o.data?.items.map(Ud)??[],...[s,a].flatMap(({data:u})=>u?.items??[]).filter(u=>wa(u.set_status,u)).map(u=>ya(u,u.set_status)),...i.data?.items.map(u=>va(u))??[]],d=[...new Map(m.map(u=>[u.id,u])).values()].filter(({kind:u})=>!h("kind")||u===h("kind")).sort((u,p)=>p.at-u.at);return t(j,{title:r(`Events
事件`),fill:!0,children:[t(me,{children:[t(Je,{name:"kind",label:r(`Kind
类型`),all:r(`Any kind
所有类型`),words:[...ns.map(([u])=>u),"notification"]}),t("span",{class:"muted",children:r(`Delivered notifications and earlier drains appear only if this tab has seen them.
已送达的通知和较早的排空操作仅在本标签页观察到时才会显示。`)})]}),t(ie,{of:l.find(({error:u})=>u)??{}}),t(ge,{of:c}),t(D,{main:!0,label:r(`Events
事件`),columns:Zd(),rows:l.every(({data:u,error:p})=>u??p)?d:void 0,keyOf:({id:u})=>u,empty:r(`There are no events.
没有事件。`)})]})}function Jo({namespace:e,name:n}){let o=T({namespace:e,name:n});return t("a",{class:"name",href:C("/ui/executors",{ns:e,app:n}),title:o,children:t(Pe,{id:o})})}var Yd=e=>({verb:r(`Delete
删除`),dangerous:!0,body:t("p",{children:r(`The app's executors can no longer register. An app cannot be deleted while a job or a run calls it.
该应用的执行器将无法再注册。仍被作业或运行调用的应用不能删除。`)}),targets:[{name:V(T(e)),requires:{to:"administer"},perform:()=>M("DELETE",C(`/v1/executor-apps/${encodeURIComponent(e.name)}`,{namespace:e.namespace}))}]});function eu({app:e}){return e.token_missing?t(R,{state:"missing",children:r(`token missing
缺少令牌`)}):e.executors>0?t(R,{state:"ok"}):t(R,{state:"degraded",children:r(`no executor
没有执行器`)})}var tu=()=>[{title:r(`App
应用`),cell:e=>t(Jo,{...e})},{title:r(`State
状态`),width:150,cell:e=>t(eu,{app:e})},{title:r(`Executors
执行器`),width:100,cell:e=>A(e.executors)},{title:r(`Running
运行中`),width:90,show:"minor",cell:e=>A(e.running)},{title:r(`Networks
网段`),show:"minor",cell:e=>t(E,{text:e.networks.join(", ")})},{title:r(`Token secret
令牌所在的机密`),show:"minor",cell:e=>t(E,{text:e.token_secret})},{...pt(e=>[Yd(e)]),width:90}],nu=()=>[{title:r(`Address
地址`),cell:({address:e})=>t(E,{text:e})},{title:r(`Running
运行中`),width:90,cell:({running:e})=>A(e)},{title:r(`App
应用`),cell:({namespace:e,app:n})=>t(Jo,{namespace:e,name:n})},{title:r(`Registered
注册时间`),width:be,cell:e=>t(S,{at:e.registered_at})}];function ou(){return t(J,{children:[t("p",{children:r(`There are no executor apps. To connect an application:
没有执行器应用。接入应用的步骤：`)}),t("p",{children:r(`1. Set xxl_job_listen on the servers, and store the app's access token as a secret.
1. 在服务器上设置 xxl_job_listen，并将应用的访问令牌保存为机密。`)}),t("p",{children:r(`2. As an admin, apply a job file with an executor_app block.
2. 以管理员身份应用包含 executor_app 块的作业文件。`)}),t("p",{children:r(`3. Set the application's XXL-JOB admin address and token, and restart it.
3. 修改应用的 XXL-JOB 调度中心地址和令牌，然后重启应用。`)})]})}function ru(){let e={on:["audit"],every:3e3},n=de("/v1/executor-apps",et(),e),o=de("/v1/executors",{...et(),app:h("app")},e,"executors"),s=h("app")&&!n.data?.next_page_token&&n.rows?.filter(({name:a})=>a===h("app"));return t(j,{title:r(`Executors
执行器`),children:[t("p",{class:"description",children:r(`Executors are instances of your applications. They run the handlers of xxl-job tasks.
执行器是应用的实例，负责运行 xxl-job 任务的处理器（JobHandler）。`)}),t(ut,{children:t(Ne,{name:"app",label:r(`App
应用`)})}),n.data?.items.length===0&&!h("page")?t(ou,{}):t(f,{children:[t(Oe,{label:r(`Executor apps
执行器应用`),list:s?{...n,rows:s}:n,columns:tu(),keyOf:T,empty:r(`No app matches the filter.
没有符合条件的应用。`)}),t(P,{title:r(`Registered executors
已注册的执行器`),children:t(Oe,{label:r(`Registered executors
已注册的执行器`),list:o,columns:nu(),keyOf:({namespace:a,app:i,address:l})=>`${a}/${i} ${l}`,empty:r(`No executor is registered. If a server refused one, its log has the reason.
没有已注册的执行器。如果注册被拒绝，服务器的日志中有原因。`)})})]})]})}function Ji({name:e,label:n}){let o=Z(),s=Ze(h(e),he()),a=({currentTarget:{value:l}})=>{let c=Ze(`${l}Z`,0);c&&ke({...Ja,[e]:lt(_a(c,o))})},i=s?De(s,o).slice(0,16):"";return t("input",{type:"datetime-local",name:e,"aria-label":n,defaultValue:i,onChange:a},`${o} ${Kt.value}`)}var Bi=["-1h","-12h","-24h","-7d","-30d"];function pn({usual:e=""}){let n=h("from")||e,o=h("to")!==""||n!==""&&!Bi.includes(n),s=a=>{let i=Ze(n,he())||Ze("-24h",he()),l=c=>lt(Math.ceil(c/6e4)*6e4);W(Ft(a==="custom"?{from:l(i),to:l(he())}:{from:a,to:null}))};return t(f,{children:[t("select",{name:"period","aria-label":r(`Period
时间范围`),value:o?"custom":n,onChange:a=>s(a.currentTarget.value),children:[!e&&t("option",{value:"",children:r(`Any time
不限时间`)}),Bi.map(a=>t("option",{value:a,children:r(`Last {duration}
最近{duration}`,{duration:U(Le(a))})},a)),t("option",{value:"custom",children:r(`Custom range
自定义…`)})]}),o&&t("span",{class:"range",children:[t(Ji,{name:"from",label:r(`From
从`)}),"–",t(Ji,{name:"to",label:r(`To
到`)})]})]})}var qi="-24h",os=3,zi=50;function rs({report:e,filter:n,children:o}){if(e.truncated)return t("span",{children:o});let a={...{ns:h("ns"),job:h("job"),q:h("q"),label:ht("label")},failure_group:"any",by:"ended",from:e.from,to:e.to,...n};return t("a",{href:C("/ui/runs",a),children:o})}var Wi=e=>r(`{n} failed run|{n} failed runs
{n} 次失败的运行`,{n:e}),su=(e,n)=>[{title:r(`State
状态`),width:136,cell:o=>o.failing?t(R,{state:"failing"}):t(R,{state:"none",children:r(`past failure
过去的失败`)})},{title:r(`Failed runs
失败的运行`),width:100,show:"minor",cell:({namespace:o,job:s,runs:a})=>t(rs,{report:e,filter:{failure_group:n.id,ns:o,job:s},children:A(a)})}];function au({report:e,group:n}){let{id:o,jobs:s,failure:a}=n,i=h("open")===o,l=s.filter(({failing:m})=>m).map(si),c=l.length>1&&t(F,{action:{...ln(l),verb:r(`Retry all failing jobs
重试仍在失败的作业`)}});return t(P,{title:n.retry_cancelled?r(`The run failed, and its retry was cancelled
运行失败，且其重试已被取消`):t(ai,{jobs:s}),actions:c,class:"failure",children:[t("p",{class:"spaced muted",children:[t(rs,{report:e,filter:{failure_group:o},children:Wi(n.runs)}),t("span",{children:r(`{n} job|{n} jobs
{n} 个作业`,{n:s.length})}),n.runs>1&&t("span",{children:[t(S,{at:n.first_at})," – ",t(S,{at:n.last_at})]}),!!a?.exit_code&&n.error_line&&t("span",{children:r(`exit code {code}
退出码 {code}`,{code:String(a.exit_code)})}),a?.kind!=="exit"&&s.length===1&&t("span",{class:"error-line",children:s[0]?.error_line})]}),t(ii,{jobs:i?s:s.slice(0,os),more:su(e,n)}),s.length>os&&t("div",{class:"card-foot",children:t("button",{class:"link","aria-expanded":i,onClick:()=>W(N({open:i?null:o})),children:i?r(`Show fewer
收起`):r(`Show {n} more
显示其余 {n} 项`,{n:s.length-os})})})]})}function iu({report:e}){let n=ve("groups")||zi;return t(f,{children:[t(ge,{of:e}),e.truncated&&t(k,{tone:"warn",children:r(`Only the newest {n} failures are counted. Choose a shorter period for the others.
只统计了最近的 {n} 次失败。请选择更短的时段以查看其余的失败。`,{n:e.runs})}),e.runs===0&&t(J,{children:e.incomplete?r(`None of the stored records match.
已保存的记录中没有匹配项。`):r(`No run has failed in this period.
此时段内没有失败的运行。`)}),e.groups.slice(0,n).map(o=>t(au,{report:e,group:o},o.id)),e.groups.length>n&&t("button",{onClick:()=>W(N({groups:n+zi})),children:r(`Show more causes
显示更多原因`)})]})}function lu(){let e=C("/v1/failures",{...Be(),from:h("from")||qi,to:h("to")}),n=x(e,{on:["run"]}),o=n.data,s=!!o?.runs&&t("span",{class:"spaced muted",children:[t(rs,{report:o,children:Wi(o.runs)}),r(`{n} cause|{n} causes
{n} 种原因`,{n:o.groups.length})]});return t(j,{title:r(`Failures
失败`),aside:s,children:[t(me,{children:[t(mt,{}),t(pn,{usual:qi})]}),t(q,{of:n,children:a=>t(iu,{report:a})})]})}var st=(e=[],n,o)=>e.map((s,a)=>a===n?{...s,...o}:s),at=(e=[],n)=>e.filter((o,s)=>s!==n),fn=(e=[],n,o)=>[...e.filter(s=>s!==n),...o?[n]:[]];function Bo(e,n=[]){let o=n.length+1;for(;n.some(({name:s})=>s===`${e}${o}`);)o++;return`${e}${o}`}function Hi({tasks:e=[],notify:n=[]},o=""){let s=JSON.stringify([e,n]);return s.includes(`tasks.${o}.output`)||s.includes(`tasks.${o}.body`)}function Vi(e,n,o){let s=a=>a===""&&!n?o:a;return{...e,schedules:e.schedules?.map(a=>({...a,timezone:s(a.timezone)}))}}function ss(e,n,o){let s=e.tasks?.[n]?.name,a=l=>l===s?o:l,i=e.tasks?.map(l=>({...l,depends_on:l.depends_on&&[...new Set(l.depends_on.flatMap(c=>a(c)??e.tasks?.[n]?.depends_on??[]))],shards:l.shards&&{...l.shards,items_from:a(l.shards.items_from)}}));return{...e,tasks:o===void 0?at(i,n):st(i,n,{name:o}),output_from:a(e.output_from),notify:e.notify?.filter(({task:l})=>o!==void 0||l!==s).map(l=>({...l,task:a(l.task),params_from:a(l.params_from)}))}}var cu={exec:{process:!0},shell:{process:!0,script:!0},podman:{process:!0,image:!0},http:{request:!0},"xxl-job":{handler:!0}},Rt=e=>cu[e||"exec"]??{};function Ui(e,n,o){let{process:s,script:a,image:i,request:l,handler:c}=Rt(n);return{driver:n,command:s?e.command:void 0,args:s&&!a?e.args:void 0,env:s?e.env:void 0,user:s?e.user??o:void 0,shell:void 0,script_references:void 0,http:l?{url:""}:void 0,handler:c?{app:"",name:""}:void 0,shards:e.shards?.per_executor?void 0:e.shards,container:i?{image:""}:void 0}}var qo=({handler:e,shards:n})=>n?.per_executor?"broadcast":e?.routing||"round_robin";function Gi({handler:e,shards:n},o){return o==="broadcast"?{handler:{...e,routing:void 0},shards:{...n,per_executor:!0}}:{handler:{...e,routing:o},shards:n?.per_executor?void 0:n}}function Qi({name:e,driver:n,command:o,http:s,container:a,handler:i}){return i?!e||!i.app||!i.name:!e||!(Rt(n).process&&!a?o:s?.url??a?.image??!0)}function Zi(e,n){let o=new Set(n?.tasks?.map(({command:a})=>a)),s=({driver:a,command:i})=>Rt(a).script&&i?.includes(`
`)&&!o.has(i)?i.replace(/\n?$/,`
`):i;return{...e,tasks:e.tasks?.map(a=>({...a,command:s(a)}))}}var zo=e=>e.split(/[,，]/).map(n=>n.trim()).filter(Boolean);function Ki({operator:e="=",value:n="",values:o=[]}){if(e!=="="&&e!=="in")return;let s=e==="in"?o:[n];return s.every(a=>zo(a)[0]===a)?s:void 0}function as(e){let n=zo(e);return n.length===1?{operator:void 0,value:n[0],values:void 0}:{operator:"in",value:void 0,values:n}}var Xi=({overlap_by:e=[],schedules:n=[]},o="")=>e.includes(o)||n.some(({params:s={}})=>Object.hasOwn(s,o));function is({add:e=[],mute:n=[]},o,s){return e.includes(s)||o.includes(s)&&!n.includes(s)&&!n.includes("all")}function Yi(e=[],n,o,s,a){let i=e.find(m=>m.name===n)??{name:n},l={...i,add:fn(i.add,s,!1),mute:fn(i.mute,s,!1)};return is(l,o,s)!==a&&l[a?"add":"mute"].push(s),(e.includes(i)?e.map(m=>m===i?l:m):[...e,l]).filter(({add:m,mute:d,after_failures:u})=>!!m?.length||!!d?.length||!!u)}function el(e,n){let o=new Map,s="job";for(let a of e.split(`
`).slice(0,Math.max(0,n))){let i=/^ {2}(\w+) (".*" )?\{$/.exec(a)?.[1];i&&(s=`${i} ${o.get(i)??0}`,o.set(i,(o.get(i)??0)+1))}return s}var ls=/^([\s("[{]|[!-]?\w+[\s.(]|(params|tasks|secrets)\[")/,mu=e=>/^[-\w/\P{ASCII}]+(\.[-\w/\P{ASCII}]+)*$/u.test(e)&&new TextEncoder().encode(e).length<=256;function du(e,n){let o=["{"];for(let s=n;s<e.length;s++){let a=e.charAt(s);if(o.at(-1)!=='"'){if((a==="{"||a==='"')&&o.push(a),a==="}"&&o.pop(),o.length===0)return s}else a==='"'?o.pop():a==="\\"?s++:a==="{"&&e[s-1]==="$"&&e[s-2]!=="$"&&o.push(a)}return-1}function cs(e,n,o=[]){let s="";for(let a=e;;){let i=a.search(/(?<!\$)\$\{/);if(i<0)return s+a;if(s+=a.slice(0,i),a=a.slice(i+2),n&&!ls.test(a)){s+="$${";continue}let l=du(a,0);if(l<0)return;s+=`\${${uu(a.slice(0,l).trim(),o)}}`,a=a.slice(l+1)}}function uu(e,n){let o=n.findIndex(s=>s.source===e);return o>=0?`expr.${o}`:mu(e)?e:`expr.${n.push({source:e})-1}`}function pu(e,n,o=[]){return e.split(/((?<!\$)\$\$\{|(?<!\$)\$\{[^}]*\})/).reduceRight((s,a,i)=>{if(i%2===0)return a+s;if(a==="$${")return(n&&!ls.test(s)?"${":a)+s;let l=o[Number(/^\$\{expr\.(\d+)\}$/.exec(a)?.[1])]?.source??a.slice(2,-1);return`\${${n&&!ls.test(l)?" ":""}${l}}${s}`},"")}function tl(e,n){let{command:o,args:s,env:a,http:i,container:l,handler:c}=e,m=d=>d&&n(d,!1);return{...e,command:o&&n(o,!!Rt(e.driver).script),args:s?.map(d=>n(d,!1)),env:a&&Object.fromEntries(Object.entries(a).map(([d,u])=>[d,n(u,!1)])),http:i&&{...i,url:m(i.url),body:m(i.body)},container:l&&{...l,image:m(l.image)},handler:c&&{...c,params:m(c.params)}}}var nl=e=>({...e,tasks:e.tasks?.map(n=>tl(n,(o,s)=>pu(o,s,n.exprs)))});function ol(e){let n=e.tasks?.map(o=>{let s=[...o.exprs??[]],a=tl(o,(i,l)=>cs(i,l,s)??i);return s.length>0?{...a,exprs:s}:a});return{...e,tasks:n}}z(["off","已关闭"]);var hn=fa(0);function K({label:e,value:n,onChange:o,error:s,hint:a=s,rows:i,wide:l,type:c="text",...m}){let d=Qn(),u=s!==void 0;ue(()=>{if(u)return hn.value++,()=>{hn.value--}},[u]);let p={...m,id:d,value:n??"",spellcheck:!1,autocomplete:"off",autocapitalize:"off","aria-invalid":u,"aria-describedby":a&&`${d}-hint`,onInput:y=>o(y.currentTarget.value)};return t("div",{class:l??i?"field wide":"field",children:[t("label",{for:d,children:e}),i?t("textarea",{...p,class:"mono",rows:Math.min(20,Math.max(i,p.value.split(`
`).length))}):t("input",{...p,type:c}),a&&t("small",{id:`${d}-hint`,children:a})]})}function Wo({value:e=[],onChange:n,...o}){let[s,a]=_(e.join(", "));return t(K,{...o,value:s,onChange:l=>{a(l),n(zo(l))}})}function ft({script:e=!1,rows:n,error:o,...s}){let a=s.value??"",i=cs(a,e)===void 0;return t(K,{...s,rows:n??(a.includes(`
`)?1:void 0),error:i?r("Close the reference with }, or write $${ for the characters themselves.\n请用 } 结束引用；如需这些字符本身，请写 $${。"):o})}function Ge({label:e,name:n,value:o,options:s,onChange:a}){let i=Object.entries(o in s?s:{...s,[o]:o});return t(le,{label:e,name:n,value:o,options:i,onChange:l=>a(l.currentTarget.value)})}function ze({label:e,checked:n=!1,onChange:o}){return t(Re,{label:e,checked:n,onChange:s=>o(s.currentTarget.checked)})}function gn({label:e,children:n}){return t("div",{class:"field wide",role:"group","aria-label":e,children:[e,t("div",{class:"checks",children:n})]})}var rl=[86400,3600,60,1];function Bt({label:e,name:n,value:o,placeholder:s,onChange:a}){let[{amount:i,unit:l},c]=_(()=>{let u=Le(o??"")/1e3,p=u?rl.find(y=>u%y===0)??1:60;return{amount:u?String(u/p):"",unit:p}}),m=(u,p)=>{c({amount:u,unit:p}),a(Number(u)?`${(Number(u)*p).toFixed(3)}s`:void 0)},d=[r(`days
天`),r(`hours
小时`),r(`minutes
分钟`),r(`seconds
秒`)];return t("div",{class:"field",children:[e,t("div",{class:"amount",children:[t("input",{type:"number",name:n,min:0,step:"any","aria-label":e,placeholder:s,value:i,onInput:u=>m(u.currentTarget.value,l)}),t("select",{name:`${n}-unit`,"aria-label":r(`Unit of: {field}
{field}的单位`,{field:e}),value:l,onChange:u=>m(i,Number(u.currentTarget.value)),children:rl.map((u,p)=>t("option",{value:u,children:d[p]},u))})]})]})}function ms({of:e}){return t(f,{children:[...new Map(e.map(({summary:n,detail:o,warning:s})=>[o||n,s]))].map(([n,o])=>t(k,{tone:o?"warn":"bad",children:t("span",{lang:"en",children:n})},n))})}function We({title:e,problems:n=[],onRemove:o,children:s}){return t("div",{class:"item",role:"group","aria-label":e,children:[s,t(ms,{of:n}),o&&t("button",{type:"button",class:"link remove","aria-label":`${r(`Remove
移除`)} ${e}`,onClick:o,children:r(`Remove
移除`)})]})}function sl({spec:e,change:n,problemsOf:o}){let s=x(C("/v1/receivers",{namespace:e.namespace,per_page:1e3}),{on:["audit"]}),a={failure:r(`A run fails
运行失败`),recovered:r(`The job recovers
作业恢复`),missed:r(`A run is missed
错过运行`),late:r(`A run is late
运行延迟`),success:r(`A run succeeds
运行成功`)},i=({items:l})=>{let c=l.filter(m=>!m.spec.every);return c.length===0?t(J,{children:r(`This namespace has no receivers.
此命名空间没有接收方。`)}):c.map(({spec:{name:m,kind:d,on:u=[]}})=>{let p=e.receivers?.findIndex(y=>y.name===m)??-1;return t(We,{title:m,problems:o(`receiver ${p}`),children:t(gn,{label:r(`Notify {name} ({kind}) when:
在以下情况通知 {name}（{kind}）：`,{name:m,kind:d}),children:Object.entries(a).map(([y,g])=>t(ze,{label:g,checked:is(e.receivers?.[p]??{},u,y),onChange:b=>n({receivers:Yi(e.receivers,m,u,y,b)})},y))})},m)})};return t(P,{title:r(`Alerts
告警`),actions:t(F,{action:So(e.namespace)}),children:t(q,{of:s,children:i})})}function fu(e=""){if(/^\w+$/.test(e))return r(`Scripts read it as {variable}.
脚本中通过 {variable} 读取。`,{variable:`$ROTA_PARAM_${e.toUpperCase()}`})}function al({spec:e,change:n,problemsOf:o}){let{params:s=[]}=e,a=()=>n({params:[...s,{name:Bo("param",s),default:""}]}),i={"":r(`Text
文本`),number:r(`Number
数字`),bool:r(`True or false
布尔值`)};return t(P,{title:r(`Parameters
参数`),actions:t("button",{onClick:a,children:r(`Add a parameter
添加参数`)}),children:[s.length===0&&t(J,{children:r(`A parameter is a value that you can set when you start the job.
参数是启动作业时可以设置的值。`)}),s.map((l,c)=>{let m=u=>n({params:st(s,c,u)}),d=Xi(e,l.name)&&s.filter(({name:u})=>u===l.name).length===1;return t(We,{title:`${r(`Parameter
参数`)} ${c+1}`,problems:o(`param ${c}`),onRemove:d?void 0:()=>n({params:at(s,c)},!0),children:[t(K,{label:r(`Parameter name
参数名称`),name:"param",value:l.name,readOnly:d,hint:d?r(`A schedule or overlap_by uses it, so it can only be renamed as HCL.
计划或 overlap_by 使用了此参数，只能在 HCL 中重命名。`):fu(l.name),onChange:u=>m({name:u})}),t(Ge,{label:r(`Type
类型`),name:"type",value:l.type==="string"?"":l.type??"",options:i,onChange:u=>m({type:u})}),!l.required&&t(K,{label:r(`Default value
默认值`),name:"default",value:l.default,onChange:u=>m({default:u})}),t(K,{label:r(`Description
描述`),name:"param-description",wide:!0,value:l.description,onChange:u=>m({description:u})}),t(ze,{label:r(`Required
必填`),checked:l.required,onChange:u=>m({required:u,default:u?void 0:""})}),t(ze,{label:r(`Sensitive: seal and mask its value
敏感：加密并遮盖其值`),checked:l.sensitive,onChange:u=>m({sensitive:u})})]},c)})]})}var Fn="label.",il=({id:e,of:n})=>t("datalist",{id:e,children:[...new Set(n)].sort().map(o=>t("option",{value:o},o))});function hu({rule:e,change:n}){let o=Qn(),s=x("/v1/nodes?per_page=1000").data?.items??[],a=Ki(e),[i,l]=_(a?.join(", ")),{attribute:c=""}=e,m=c.startsWith(Fn)?c.slice(Fn.length):void 0;if(!a||m===void 0&&c!=="name")return t("p",{class:"wide",children:[t("code",{children:`${c} ${e.operator??"="} ${JSON.stringify(e.values??e.value??"")}`})," ",t("span",{class:"muted",children:r(`This rule can only be edited as HCL.
此规则只能以 HCL 编辑。`)})]});let d=u=>{l(u),n(as(u))};return t(f,{children:[t(Ge,{label:r(`Choose nodes by
节点选择方式`),name:"node-attribute",value:m===void 0?"name":Fn,options:{name:r(`Name
名称`),[Fn]:r(`Label
标签`)},onChange:u=>n({attribute:u})}),m!==void 0&&t(K,{label:r(`Label key
标签的键`),name:"node-label",list:`${o}-keys`,value:m,error:m?void 0:r(`Required
必填`),onChange:u=>n({attribute:Fn+u.trim()})}),t(K,{label:m===void 0?r(`Node names
节点名称`):r(`Label values
标签的值`),name:"node-values",list:`${o}-values`,value:i,hint:r(`One or more, separated by commas.
可填写多个，用逗号分隔。`),error:a.length>0?void 0:r(`Required
必填`),onChange:d}),t(il,{id:`${o}-keys`,of:s.flatMap(({labels:u})=>Object.keys(u??{}))}),t(il,{id:`${o}-values`,of:s.flatMap(({name:u,labels:p})=>m===void 0?u:p?.[m]??[])})]})}function ll({spec:{constraints:e=[],workspace:n},change:o,problemsOf:s}){let a=()=>o({constraints:[...e,{attribute:"name",...as("")}]});return t(P,{title:r(`Nodes and workspace
节点与工作区`),actions:t("button",{onClick:a,children:r(`Add a node rule
添加节点规则`)}),children:[t("p",{class:"item muted",children:t("span",{class:"wide",children:e.length>0?r(`Each task runs on a node that meets all these rules.
每个任务都在满足以下全部规则的节点上运行。`):r(`Add a rule to choose nodes by name or label.
添加规则即可按名称或标签选择节点。`)})}),e.map((i,l)=>t(We,{title:`${r(`Node rule
节点规则`)} ${l+1}`,problems:s(`constraint ${l}`),onRemove:()=>o({constraints:at(e,l)}),children:t(hu,{rule:i,change:c=>o({constraints:st(e,l,c)})},e.length)},l)),t(We,{title:r(`Workspace
工作区`),children:t("div",{class:"field wide",children:[t(ze,{label:r(`Share a workspace between the tasks
任务之间共享工作区`),checked:n,onChange:i=>o({workspace:i})}),t("small",{children:r(`Each run gets an empty working directory on one node. Its tasks must run as the same user.
每次运行会在一个节点上获得一个空的工作目录，各任务必须以同一用户运行。`)})]})})]})}var gu=100;function cl(e){let n=JSON.stringify(e),[o,s]=_({of:"",text:""});te(()=>{let m=!1,d=()=>{$n(JSON.parse(n)).then(p=>m||s({of:n,text:p}),p=>{m||(s(y=>({...y,of:n,error:Q(p)})),ao(Q(p))&&(u=setTimeout(d,en)))})},u=setTimeout(d,gu);return()=>{m=!0,clearTimeout(u)}},[n]);let{plan:a,error:i,request:l,answered:c}=Ao({name:Vr,text:o.text,variables:""},"");return o.error?{text:o.text,error:o.error,current:o.of===n}:{text:o.text,plan:a,error:i,current:o.of===n&&c===l}}function ml({spec:{namespace:e=""},reviewed:{text:n,plan:o,error:s,current:a},base:i,blocked:l,onSaved:c,onDiscard:m}){let[d,u]=_({}),p=o?.jobs[0],y=i===0&&p!==void 0&&p.action!=="create",g=l||(y?r(`A job with this name already exists. Choose another name.
已存在同名作业，请换一个名称。`):""),b=async()=>{!o||!p||(u({busy:!0}),await $o(o,[{job:p.job,version:i}]),no(),c())},v=t(so,{class:"primary save",off:!a||!o||!On(o)||g!==""||d.busy,denied:ye({to:"apply",namespace:e}),onClick:()=>{b().catch(w=>u({error:Q(w).message}))},children:r(`Save
保存`)});return t("div",{class:"stack review",children:[t(P,{title:r(`Planned changes
保存后的效果`),actions:v,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":r(`Planned changes
保存后的效果`),"aria-busy":!a,children:[d.error&&t(k,{tone:"bad",children:d.error}),g&&t(J,{children:g}),!g&&s&&(s.diagnostics.length>0?t(ms,{of:s.diagnostics}):t(k,{tone:"bad",children:s.message})),!g&&o&&t(Oo,{plan:o})]})}),t(P,{title:r(`Job file
作业文件`),actions:m&&t("button",{onClick:m,children:r(`Discard changes
放弃修改`)}),children:t("pre",{tabIndex:0,role:"group","aria-label":r(`Job file
作业文件`),children:n})})]})}var Ho=["MON","TUE","WED","THU","FRI","SAT","SUN"],bu=/^([0-5]?\d) ([01]?\d|2[0-3]) (\*|[12]?\d|3[01]) \* (\*|(?:(?:MON|TUE|WED|THU|FRI|SAT|SUN),?)+)$/;function dl({cron:e="",every:n,at:o}){let[s,a="0",i="9",l="*",c="*"]=bu.exec(e)??[],m={time:`${i.padStart(2,"0")}:${a.padStart(2,"0")}`,days:c==="*"?Ho.slice(0,5):c.split(","),day:l==="*"?"1":l};return n||o?{...m,repeat:n?"interval":"at"}:!s||l!=="*"&&c!=="*"?{...m,repeat:"cron"}:{...m,repeat:c!=="*"?"weekly":l!=="*"?"monthly":"daily"}}function ul(e,{time:n,days:o,day:s}){let[a=0,i=0]=n.split(":").map(Number),l=e==="monthly"?s:"*",c=e==="weekly"?Ho.filter(m=>o.includes(m)).join():"*";return n&&l&&c?`${i} ${a} ${l} * ${c}`:""}var yu=["UTC",...Intl.supportedValuesOf("timeZone")],ds=()=>({cron:"0 9 * * *",timezone:""}),us=Intl.DateTimeFormat().resolvedOptions().timeZone;function fl({timezone:e,namespace:n=""}){let{data:o,error:s}=x(C("/v1/defaults",{per_page:1e3})),a=o?.items.find(i=>i.namespace===(n||"default"));return{zone:e??a?.timezone,unknown:o?"":s?.message??r(`Loading…
加载中…`)}}var pl=e=>[e.only_on,e.blackout,e.jitter,e.not_before,e.not_after,e.day_match].some(Boolean);function wu({spec:e,schedule:n,zone:o}){let{cron:s}=n,a={expr:s,tz:o,n:3,lang:se.value,job:e.name,namespace:e.namespace},{data:i}=x(s?C("/v1/cron",a):null);return t("p",{class:"wide upcoming",role:"status",children:[i&&t("strong",{children:`${i.words} (${i.timezone})`}),pl(n)&&r(`A calendar or other settings of this schedule change its times. The plan lists them.
此计划的日历或其他设置会改变触发时间，实际时间见变更预览。`),!pl(n)&&i?.times.map(({time:l})=>t("span",{class:"ticking",children:qa(Date.parse(l),Yt(i.timezone))},l))]})}function vu({schedule:e,zone:n,change:o}){let[{repeat:s,...a},i]=_(()=>dl(e)),l=(m,d=s)=>{i({...a,...m,repeat:d});let u=d==="cron"?e.cron??"":ul(d,{...a,...m}),p={at:void 0,every:void 0,from:void 0,cron:void 0};o(d==="interval"?{...p,every:"1h",day_match:void 0}:{...p,cron:u})},c={daily:r(`Every day
每天`),weekly:r(`Every week
每周`),monthly:r(`Every month
每月`),interval:r(`At an interval
按固定间隔`),cron:r(`Cron expression
Cron 表达式`),...s==="at"&&{at:r(`At fixed times
在指定时间`)}};return t(f,{children:[t(Ge,{label:r(`Repeat
重复`),name:"repeat",value:s,options:c,onChange:m=>l({},m)}),s==="monthly"&&t(K,{label:r(`Day of the month
每月几号`),name:"day",type:"number",value:a.day,onChange:m=>l({day:m})}),["daily","weekly","monthly"].includes(s)&&t(K,{label:r(`Time of day
时间`),name:"time",type:"time",value:a.time,onChange:m=>l({time:m})}),s==="interval"&&t(Bt,{label:r(`Interval
间隔`),name:"every",value:e.every,onChange:m=>o({every:m})}),s==="cron"&&t(K,{label:r(`Expression
表达式`),name:"cron",placeholder:"*/15 9-17 * * MON-FRI",value:e.cron,onChange:m=>o({cron:m})}),t(K,{label:r(`Time zone
时区`),name:"timezone",list:"zones",placeholder:n,value:e.timezone,onChange:m=>o({timezone:m})}),s==="weekly"&&t(gn,{label:r(`Days of the week
星期`),children:Ho.map((m,d)=>t(ze,{label:Et(`2024-01-0${d+1}`,{weekday:"short"}),checked:a.days.includes(m),onChange:u=>l({days:fn(a.days,m,u)})},m))})]})}function hl({spec:e,change:n,problemsOf:o,inherited:s}){let a=({timezone:c})=>c?.length?c:s??(c===""?us:"UTC"),{schedules:i=[]}=e,l=t("button",{onClick:()=>n({schedules:[...i,ds()]}),children:r(`Add a schedule
添加计划`)});return t(P,{title:r(`Schedule
计划`),actions:l,children:[i.length===0&&t(J,{children:r(`The job has no schedule.
此作业没有计划。`)}),i.map((c,m)=>t(We,{title:`${r(`Schedule
计划`)} ${m+1}`,problems:o(`schedule ${m}`),onRemove:()=>n({schedules:at(i,m)},!0),children:[t(vu,{schedule:c,zone:a(c),change:d=>n({schedules:st(i,m,d)})}),c.params&&t("div",{class:"wide",children:[r(`Parameters
参数`)," ",t(ct,{of:c.params})]}),c.cron&&t(wu,{spec:e,schedule:c,zone:a(c)})]},m)),t("datalist",{id:"zones",children:yu.map(c=>t("option",{value:c},c))})]})}var ps=()=>({round_robin:r(`Round robin
轮询`),failover:r(`Failover
故障转移`),least_busy:r(`Least busy
最空闲`),consistent_hash:r(`Consistent hash
一致性哈希`),broadcast:r(`Broadcast
分片广播`)});function gl({job:{namespace:e,spec:n}}){let o=n?.tasks.flatMap(s=>s.handler?{...s.handler,task:s.name,routing:qo(s)}:[]);return o?.length?t(D,{label:r(`Handler
处理器`),rows:o,columns:[{title:r(`Task
任务`),show:"minor",cell:({task:s})=>t(E,{text:s})},{title:r(`Handler
处理器`),cell:({name:s})=>t(E,{text:s})},{title:r(`App
应用`),cell:({app:s})=>t(Jo,{namespace:e,name:s})},{title:r(`Parameters
参数`),cell:({params:s})=>s?t("code",{title:s,children:s}):t(Te,{})},{title:r(`Routing
路由策略`),width:150,cell:({routing:s})=>ps()[s]??s}],keyOf:({task:s})=>s,empty:""}):null}var bl=/^[\p{L}\p{N}][\p{L}\p{M}\p{N}._-]*$/u;function ku([e,n],o){let s=/^\$\{secrets\.([^}]+)\}$/.exec(n)?.[1];return{name:e,value:s??n,secret:s!==void 0,key:o}}function yl({task:e,change:n}){let[o,s]=_(()=>Object.entries(e.env??{}).map(ku)),a=l=>{s(l);let c=l.filter(({name:m,value:d,secret:u})=>m&&(!u||bl.test(d)));n({env:Object.fromEntries(c.map(({name:m,value:d,secret:u})=>[m,u?`\${secrets.${d}}`:d]))})},i=()=>s([...o,{name:"",value:"",secret:!1,key:(o.at(-1)?.key??0)+1}]);return t(f,{children:[o.map(({name:l,value:c,secret:m,key:d},u)=>{let p=v=>a(st(o,u,v)),y=m?K:ft,g=l?o.slice(0,u).some(v=>v.name===l):c!=="",b=m&&l!==""&&!bl.test(c);return t("div",{class:"wide row",children:[t(K,{label:r(`Variable
变量`),name:"env",value:l,error:g?r(`Each variable needs its own name.
变量名称不能为空或重复。`):void 0,onChange:v=>p({name:v})}),t(y,{label:m?r(`Name of the secret
机密名称`):r(`Value
值`),name:"env-value",value:c,error:b?r(`Enter the name of a secret.
请输入机密的名称。`):void 0,onChange:v=>p({value:v})}),t(ze,{label:r(`From a secret
取自机密`),checked:m,onChange:v=>p({secret:v})}),t("button",{class:"link",onClick:()=>a(at(o,u)),children:r(`Remove
移除`)})]},d)}),t("p",{class:"wide",children:t("button",{class:"link",onClick:i,children:r(`Add an environment variable
添加环境变量`)})})]})}var vl=()=>Qe.value?.as?.[0],fs=e=>({name:e,driver:"shell",user:vl()}),Vo=({driver:e})=>Rt(e).process;function xu({task:{args:e=[]},change:n}){return t(f,{children:[e.map((o,s)=>t("div",{class:"wide row",children:[t(ft,{label:r(`Argument {n}
命令行参数 {n}`,{n:s+1}),name:"arg",value:o,onChange:a=>n({args:e.with(s,a)})}),t("button",{class:"link",onClick:()=>n({args:at(e,s)},!0),children:r(`Remove
移除`)})]},s)),t("p",{class:"wide",children:t("button",{class:"link",onClick:()=>n({args:[...e,""]}),children:r(`Add an argument
添加命令行参数`)})})]})}function Tu({task:e,change:n}){let{handler:o,shards:s}=e,a=l=>n({handler:{...o,...l}}),i=ps();return s&&!s.per_executor&&delete i.broadcast,t(f,{children:[t(K,{label:r(`App
应用`),name:"app",value:o?.app,onChange:l=>a({app:l})}),t(K,{label:r(`Handler
处理器`),name:"handler",value:o?.name,onChange:l=>a({name:l})}),t(Ge,{label:r(`Routing
路由策略`),name:"routing",value:qo(e),options:i,onChange:l=>n(Gi(e,l))}),t(ft,{label:r(`Parameters
参数`),name:"params",rows:2,value:o?.params,onChange:l=>a({params:l})})]})}var wl=["bash -euo pipefail","#! line"];function _u({task:e,change:n}){return t(f,{children:[t(K,{label:r(`Shell
解释器`),name:"shell",placeholder:wl[0],value:wl.includes(e.shell??"")?"":e.shell,onChange:o=>n({shell:o||void 0})}),t(ft,{script:!0,label:r(`Script
脚本`),name:"command",rows:3,value:e.command,onChange:o=>n({command:o,script_references:void 0})})]})}function Cu({task:e,change:n}){let{http:o,container:s}=e,a={name:"command",value:e.command,onChange:i=>n({command:i})};if(o){let i=Object.fromEntries(["POST","PUT","PATCH","DELETE","GET"].map(l=>[l,l]));return t(f,{children:[t(Ge,{label:r(`Method
请求方法`),name:"method",value:o.method??"",options:{"":r(`Default
默认`),...i},onChange:l=>n({http:{...o,method:l}})}),t(ft,{label:"URL",name:"url",wide:!0,value:o.url,onChange:l=>n({http:{...o,url:l}})}),t(ft,{label:r(`Request body
请求体`),name:"body",rows:2,value:o.body,onChange:l=>n({http:{...o,body:l}})}),t(K,{label:r(`Expected response
预期响应`),name:"expected-body",wide:!0,rows:o.expected_body?.includes(`
`)?1:void 0,hint:r(`Optional. A regular expression that must match a part of the response's body.
可选。响应正文中必须有内容匹配此正则表达式。`),value:o.expected_body,onChange:l=>n({http:{...o,expected_body:l||void 0}})})]})}return e.handler?t(Tu,{task:e,change:n}):Rt(e.driver).script?t(_u,{task:e,change:n}):Vo(e)?t(f,{children:[s&&t(ft,{label:r(`Image
镜像`),name:"image",wide:!0,value:s.image,onChange:i=>n({container:{...s,image:i}})}),t(ft,{...a,label:r(`Program
程序`),wide:!0}),t(xu,{task:e,change:n})]}):t("p",{class:"wide muted",children:r(`The settings of this type of task can only be edited as HCL.
此类任务的设置只能以 HCL 编辑。`)})}function Su({task:e,change:n}){let{retry:o}=e,s=a=>n({retry:a?{...o,attempts:Math.trunc(Number(a))}:void 0});return t(f,{children:[t(Bt,{label:r(`Timeout
超时`),name:"timeout",value:e.timeout,onChange:a=>n({timeout:a})}),t(K,{label:r(`Attempts, including the first
尝试次数（含首次）`),name:"attempts",type:"number",value:o?.attempts?.toString(),onChange:s}),(o?.attempts??0)>1&&t(Bt,{label:r(`Wait before the first retry
首次重试前等待`),name:"backoff",value:o?.backoff,onChange:a=>n({retry:{...o,backoff:a}})})]})}function Ru({spec:e,change:n,at:o}){let[s,a]=_(e.tasks?.[o]?.name??""),i=u=>u!==""&&!e.tasks?.some((p,y)=>y!==o&&p.name===u),l=u=>{a(u),i(u)&&n(ss(e,o,u))},[c]=_(Hi(e,s)),m=s===e.tasks?.[o]?.name?void 0:r(`Each task needs its own name.
任务名称不能为空或重复。`),d=c?r(`Its output is used, so it can only be renamed as HCL.
它的输出被引用，因此只能以 HCL 重命名。`):m;return t(K,{label:r(`Task name
任务名称`),name:"task",value:s,readOnly:c,hint:d,error:m,onChange:l})}var Pu=["${params.NAME}","${run.id}","${shard.index}","${tasks.NAME.output}",'${secret("NAME")}'],Au=()=>t("p",{class:"references muted",children:[r(`Commands, arguments, URLs and values can contain references, as in HCL:
命令、参数、URL 和值中可以使用引用，写法与 HCL 相同：`)," ",t("code",{children:Pu.join(" ")}),t("br",{}),r("Write $${ for a literal ${. In a script, shell variables such as $HOME need no escape, even with braces.\n如需字面的 ${，请写 $${。在脚本中，$HOME 等 shell 变量即使带花括号也无需转义。")]});function kl({spec:e,change:n,problemsOf:o}){let{tasks:s=[]}=e,a=()=>{let l=s.slice(-1).map(({name:c=""})=>c);n({tasks:[...s,{...fs(Bo("task",s)),depends_on:l}]})},i={shell:r(`Shell script
Shell 脚本`),exec:r(`Program
程序`),http:r(`HTTP request
HTTP 请求`),podman:r(`Container
容器`),"xxl-job":r(`XXL-JOB handler
XXL-JOB 处理器`)};return t(P,{title:r(`Tasks
任务`),actions:t("button",{onClick:a,children:r(`Add a task
添加任务`)}),children:[t(Au,{}),s.map((l,c)=>{let m=(p,y)=>n({tasks:st(s,c,p)},y),d=s.length>1?()=>n(ss(e,c),!0):void 0,u=l.driver||"exec";return t(We,{title:`${r(`Task
任务`)} ${c+1}`,problems:o(`task ${c}`),onRemove:d,children:[t(Ru,{spec:e,change:n,at:c}),t(Ge,{label:r(`Type
类型`),name:"driver",value:u,options:u in i?i:{},onChange:p=>m(Ui(l,p,vl()))}),Vo(l)&&t(K,{label:r(`Run as user
运行用户`),name:"user",value:l.user,onChange:p=>m({user:p})}),t(Cu,{task:l,change:m},u),u==="approval"&&t(f,{children:[t(Wo,{label:r(`Approvers
审批人`),name:"approvers",wide:!0,placeholder:"group:release-managers, oidc:ada@example.com",hint:r(`Separated by commas. Leave empty to let every operator decide.
用逗号分隔。留空则任何操作员都可以决定。`),value:l.approvers,onChange:p=>m({approvers:p})}),t(ze,{label:r(`Whoever requested the run cannot approve it.
请求此运行的人不能批准它。`),checked:l.exclude_starter,onChange:p=>m({exclude_starter:p})})]}),Vo(l)&&t(yl,{task:l,change:m}),s.length>1&&t(gn,{label:r(`Starts after
在这些任务之后启动`),children:s.map(({name:p=""},y)=>y!==c&&t(ze,{label:p,checked:l.depends_on?.includes(p),onChange:g=>m({depends_on:fn(l.depends_on,p,g)})},y))}),(Vo(l)||(l.http??l.handler))&&t(Su,{task:l,change:m})]},c)})]})}var Lu=50,Nu=({tasks:e=[]})=>e.length<=Lu&&e.every(({shards:n})=>n?.range?.every(Number.isSafeInteger)??!0);function Ou({spec:e,change:n,problemsOf:o,isNew:s}){let a={"":r(`Default: skip a scheduled run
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
上次运行尚未结束时`),name:"overlap",value:e.overlap??"",options:a,onChange:l=>n({overlap:l})}),t(Bt,{label:r(`Timeout of a whole run
整次运行的超时`),name:"run-timeout",value:e.timeout,onChange:l=>n({timeout:l})}),t(Wo,{label:r(`Shared with namespaces
共享给命名空间`),name:"shared_with",hint:r(`Their jobs may follow this job or wait for it.
这些命名空间的作业可以跟随或等待此作业。`),value:e.shared_with,onChange:l=>n({shared_with:l})})]})})}var xl=({after:e=[],schedules:n=[]})=>e.length>(n.length>0?0:1);function $u({spec:e,change:n,inherited:o}){if(!e.after?.length)return null;let s={"":xl(e)?r(`Choose one
请选择`):r(`Default: after every success
默认：每次成功之后`),same_day:r(`Once for each day on which all have succeeded
同一天全部成功后运行一次`),all:r(`When each has succeeded since the last run
自上次运行以来全部成功后`),any:r(`After every success
每次成功之后`)},a=i=>n({after_when:i||void 0,after_timezone:void 0});return t(P,{title:`${r(`Runs after
上游作业`)} ${e.after.join(", ")}`,children:t(We,{title:r(`Runs after
上游作业`),problems:[],children:[t(Ge,{label:r(`Start a run
启动条件`),name:"after_when",value:e.after_when??"",options:s,onChange:a}),t(K,{label:r(`Time zone
时区`),name:"job-timezone",list:"zones",placeholder:o??(e.schedules?.length?void 0:r(`Inherited from the upstream run
继承自上游运行`)),value:e.timezone,onChange:i=>n({timezone:i||void 0})})]})})}function ju({job:e,original:n,reload:o,changed:s}){let a=Ro(e),[i,l]=_(()=>Zn("sessionStorage",a)),[c,m]=_(0);ue(()=>Ot("sessionStorage",a,i),[a,i]);let{spec:d,base:u}=i??n,{zone:p,unknown:y}=fl(d),g=ol(Vi(Zi(d,n.spec),p,us));pa(s,()=>i&&{spec:g,base:u});let b=cl(g),v=jo(e),[w]=v,$=w!==void 0&&(w.version>u||!!w.deleted_at),Y=!d.name||(d.tasks?.some(Qi)??!0),re=b.current&&!Y?b.error?.diagnostics??[]:[],ee={spec:d,change:(Lt,Me)=>{if(Me&&hn.value>0){Ke(r(`Correct the marked fields.
请更正标出的字段。`));return}l((Vt=n)=>({...Vt,spec:{...Vt.spec,...Lt}})),Me&&m(c+1)},problemsOf:Lt=>re.filter(({line:Me})=>Me>0&&el(b.text,Me)===Lt)},_e=()=>{Ot("sessionStorage",a,void 0),o()},it=()=>{Ot("sessionStorage",a,void 0),Ke(r(`Saved.
已保存。`)),W(Fe(T(b.plan?.jobs[0]?.job??{namespace:"",name:""})))},Ht=$?r(`The job was changed or deleted after you opened it, so this form cannot be saved.
打开表单后，此作业已被修改或删除，因此无法保存。`):"",He=xl(d)&&!d.after_when?r(`Choose which successes of the upstream jobs start a run.
请选择上游作业的哪些成功会启动运行。`):"",Cn=hn.value>0?r(`Correct the marked fields.
请更正标出的字段。`):"";return t(f,{children:[t(Fo,{versions:v,form:!0}),$&&t(k,{tone:"bad",children:[Ht," ",t("button",{class:"link",onClick:_e,children:r(`Discard my changes and reload
放弃我的更改并重新加载`)})]}),t("div",{class:"columns uneven job-form",children:[t("div",{class:"stack",children:[t(Ou,{...ee,isNew:u===0}),t($u,{...ee,inherited:p}),t(hl,{...ee,inherited:p}),t(kl,{...ee}),t(ll,{...ee}),t(al,{...ee}),t(sl,{...ee})]},c),t(ml,{spec:d,reviewed:b,base:u,blocked:Ht||Cn||He||y||(Y?r(`Enter a name for the job, and the work of each task.
请填写作业名称和每个任务要执行的内容。`):""),onSaved:it,onDiscard:i&&_e})]})]})}function Fu(e){let{job:n}=e,[o,s]=_({});return te(()=>{if(!n){s({data:{base:0,spec:{namespace:Xt(),schedules:[ds()],tasks:[fs("main")]}}});return}Ur(n).then(({spec:a={},version:i})=>s({data:{spec:nl(a),base:i}}),a=>s({error:Q(a)}))},[n]),t(q,{of:o,children:a=>Nu(a.spec)?t(ju,{...e,original:a}):t(k,{tone:"info",children:r(`This job is too large for the form. Edit it as HCL.
此作业太大，无法使用表单。请以 HCL 编辑。`)})})}function Eu({job:e,changed:n}){let o=C("/ui/apply",{job:e});return t("a",{class:"button",href:o,onClick:a=>{if(!n.current)return;if(a.preventDefault(),hn.value>0){Ke(r(`Correct the marked fields.
请更正标出的字段。`));return}let{spec:i,base:l}=n.current;$n(i).then(c=>{n.current&&(wi({text:c,base:l||void 0}),W(o))},c=>Ke(Q(c).message))},children:r(`Edit as HCL
以 HCL 编辑`)})}function Du(){let e=h("job"),[n,o]=_(0),s=H(void 0);return t(j,{title:e?r(`Edit {job}
编辑 {job}`,{job:V(e)}):r(`New job
新建作业`),actions:t(Eu,{job:e,changed:s}),children:St.value?t(Fu,{job:e,changed:s,reload:()=>o(n+1)},[St.value,e,n].join()):t(xe,{})})}function Tl(e,n){return e.length>0&&t("span",{class:"spaced",children:[...new Set(e)].map(o=>t("a",{href:n(o),children:o},o))})}function _l({namespace:e,spec:n}){let o=n?.schedules?.flatMap(({only_on:a})=>a?.replace(/\.\w+$/,"")??[])??[],s=n?.tasks.flatMap(({pools:a=[]})=>a.map(({name:i})=>i))??[];return[[r(`Calendars
日历`),Tl(o,a=>Zt(T({namespace:e,name:a})))],[r(`Pools
资源池`),Tl(s,Qt)]]}var Rl=Pm(Sl(),1);var Mu=/[\x00-\x08\x0a-\x1f]/g,Uo=e=>e.replace(Mu,n=>String.fromCharCode(9216+n.charCodeAt(0))),Ju=e=>/^ansi-(?:bright-)?(red|green|yellow|blue|magenta|cyan)$/.exec(e??"")?.[1];function At({text:e}){return e.includes("\x1B[")?t(f,{children:Rl.default.ansiToJson(e,{use_classes:!0,remove_empty:!0}).map(({content:n,fg:o,decorations:s},a)=>t("span",{"data-colour":Ju(o),class:s.includes("bold")?"bold":void 0,children:Uo(n)},a))}):t(f,{children:Uo(e)})}var Bu=/[^\r]{1,1000}/gu;function Pl(e){return e.streams.map(n=>({...n,lines:e.lines.filter(({stream:o})=>o===n.stream)}))}function qu(e){let n=[],o,s=({stream:a,offset:i,time:l,text:c})=>{let m=Math.max(Date.parse(l??"")||0,n.at(-1)?.time??0),d=c.replace(/\r?\n$/,"");(d.length<=1e3&&!d.includes("\r")?[d]:d.match(Bu)??[""]).forEach((p,y)=>n.push({stream:a,offset:i,piece:y,time:m,text:p}))};for(let a of e.flatMap(i=>i.lines))o=o?{...o,text:o.text+a.text}:a,a.text.endsWith(`
`)&&(s(o),o=void 0);return o&&s(o),n}function zu(e,{offset:n,first:o,next:s,size:a},i){let l=!i.at(-1)?.lines.at(-1)?.text.endsWith(`
`),c=n>o&&e[1]?.piece===0?1:0,m=s<a&&l&&e.at(-1)?.piece===0?e.length-1:e.length;return c<m?e.slice(c,m):e}var Go=class{streams=new Map;sizes=new Map;rows=[];endsFirst={};reset(n){this.streams.clear(),this.sizes.clear(),this.append(n)}append(n){let o=this.streams.size===0;for(let s of Pl(n)){let a=this.streams.get(s.stream)??[],i=a.at(-1)?.next===s.offset;this.sizes.set(s.stream,s.size),!(i&&s.lines.length===0)&&(this.streams.set(s.stream,Al(i?[...a,s]:[s],"oldest")),o=!0)}o&&this.merge()}prepend(n,o){let s=this.streams.get(n)??[],a=o.flatMap(Pl),[i]=s;i&&a.at(-1)?.next===i.offset?this.streams.set(n,Al([...a,...s],"newest")):i&&(i.first=i.offset),this.merge()}merge(){let n=this.ranges.map(d=>{let u=this.streams.get(d.stream)??[];return{...d,rows:zu(qu(u),d,u)}}),o=n.filter(({offset:d,first:u})=>d>u).map(({stream:d,rows:u})=>({stream:d,time:u[0]?.time??0})),s=n.filter(({next:d,size:u})=>d<u).map(({stream:d,rows:u})=>({stream:d,time:u.at(-1)?.time??1/0})),[a]=o.sort((d,u)=>u.time-d.time),[i]=s.sort((d,u)=>d.time-u.time);this.endsFirst={above:a?.stream,below:i?.stream};let[l,c]=[a?.time??0,i?.time??1/0],m=({time:d})=>l>c||d>=l&&d<=c;this.rows=n.flatMap(({rows:d})=>d.filter(m)).sort((d,u)=>d.time-u.time)}get ranges(){return[...this.streams].map(([n,o])=>({stream:n,offset:o[0]?.offset??0,next:o.at(-1)?.next??0,first:o.reduce((s,a)=>Math.max(s,a.first),0),size:this.sizes.get(n)??0}))}get extent(){let n=o=>this.ranges.reduce((s,a)=>s+Math.max(o(a),0),0);return{before:n(o=>o.offset-o.first),behind:n(o=>o.size-o.next),size:n(o=>o.size)}}};function Al(e,n){let o=()=>(e.at(-1)?.next??0)-(e[0]?.offset??0),s=()=>e.reduce((a,i)=>a+i.lines.length,0);for(;e.length>1&&(o()>1048576||s()>2e4);)e.splice(n==="oldest"?0:-1,1);return e}var Wu=32768,gs=65536,Hu=8192,Vu=4*gs,En=({run:e,...n},o={})=>fe(e,"/logs",{...n,...o}),Qo=class{constructor(n){this.ref=n}ref;buffer=new Go;missing="";tailOnly=!1;async read(n){let o=await Yn(En(this.ref,{format:"lines",limit:gs,...n}));return this.missing=o.headers.get("X-Rota-Log-Missing")??"",this.tailOnly=o.headers.get("X-Rota-Log-Source")==="tail",await o.json()}async toEnd(){this.buffer.reset(await this.read({tail:Wu}))}async toStart(){this.buffer.reset(await this.read({offset:0}))}async toLine({stream:n,offset:o,time:s}){let a=n==="both"?{offset:0}:{[`${n}_offset`]:Math.max(o-Hu,0),since:s??void 0};this.buffer.reset(await this.read(a))}async newer(n){if(this.tailOnly||n&&this.buffer.extent.behind>Vu)return this.toEnd();let o=Object.fromEntries(this.buffer.ranges.map(({stream:i,next:l})=>[`${i}_offset`,l])),s=this.buffer.ranges.every(({next:i,size:l})=>i<l),a=await this.read({...o,stream:s&&!n?this.buffer.endsFirst.below:void 0});if(a.streams[0]?.stream==="both")return this.toEnd();this.buffer.append(a)}async older(){let n=this.buffer.ranges.find(({stream:l})=>l===this.buffer.endsFirst.above);if(!n)return;let{stream:o,offset:s,first:a}=n,i=[];for(let l=Math.max(a,s-gs);l<s;){let c=await this.read({stream:o,offset:l,limit:s-l});if(this.tailOnly)return this.toEnd();if(i.push(c),l=Math.max(c.streams[0]?.next??s,l+1),c.lines.length===0)break}this.buffer.prepend(o,i)}};var Uu=e=>e.replace(/[\\^$.*+?()[\]{}|]/g,"\\$&"),Zo=({text:e,regexp:n})=>n?e:Uu(e);function Ko({grep:e,ignore_case:n}){if(!/[*+?{(]/.test(e.replace(/\\./g,"")))try{return new RegExp(e,n?"iu":"u")}catch{return}}async function Xo(e,n,o,s,a){let i=async(u={})=>{let p=await Yn(En(e,{...n,...u}),{signal:s});return{...await p.json(),missing:p.headers.get("X-Rota-Log-Missing")??""}},l=a??await i(),c=[...l.lines],m=new Map(l.streams.map(({stream:u,size:p})=>[u,p])),d=({stream:u,next:p,size:y})=>u!=="both"&&p<Math.min(m.get(u)??0,y);for(;c.length<=o&&l.streams.some(d);){if(l=await i(Object.fromEntries(l.streams.map(({stream:u,next:p})=>[`${u}_offset`,p]))),l.streams[0]?.stream==="both")return{lines:c,limited:!1,missing:r(`The node became unreachable during the search.
节点在搜索期间变得无法访问。`)};c.push(...l.lines)}return{lines:c.slice(0,o),limited:c.length>o,missing:l.missing??""}}function Ll(e,n){let o=e.replace(/\x1b\[[0-9;]*m/g,"").replace(/\r?\n$/,""),s=n?.exec(o);if(!s)return[o.slice(0,1e3),"",""];let a=s.index+s[0].length;return[s.index>60?`…${o.slice(s.index-40,s.index)}`:o.slice(0,s.index),s[0],o.slice(a,a+1e3)]}function Yo({line:e,pattern:n}){let[o,s,a]=Ll(e,n);return t("bdi",{children:[t(At,{text:o}),s&&t("mark",{children:t(At,{text:s})}),t(At,{text:a})]})}var bs=({stream:e,offset:n,time:o})=>`${e},${n},${o??""}`;function Nl(e){let[,n,o,s=""]=/^(stdout|stderr|both),(\d{1,15}),(.*)$/.exec(e)??[];if(n)return{stream:n,offset:Number(o),time:Date.parse(s)?s:null}}var er=(e,n)=>e.stream===n?.stream&&e.offset===n.offset,Ol=(e,n)=>e.findLastIndex(o=>er(o,n)&&o.piece===n.piece&&(o.start??0)<=(n.start??0));function $l(e,{stream:n,offset:o},s=""){let a=e.findLastIndex(d=>d.stream===n&&d.offset<=o),i=e[a];if(!i)return-1;let l=Math.min(Math.floor((o-i.offset)/1e3),i.piece),c=e.findIndex(d=>er(d,i)&&d.piece===l),m=e.slice(c,a+1).findIndex(d=>d.text.toLowerCase().includes(s.toLowerCase()));return c+Math.max(m,0)}var ys=(e,n)=>n===void 0?e:`${e} #${n}`;function qt({name:e,number:n}){let o=Array.from(e),s=o.length>20?-14:0;return t("span",{class:"attempt-name",title:e,role:"group","aria-label":ys(e,n),children:[t("span",{children:o.slice(0,s).join("")}),t("span",{children:[o.slice(s).join(""),n!==void 0&&t("span",{class:"muted",children:[" #",n]})]})]})}var bn=20,Dn=1e4,tr=5e3,Qu=20,Zu=500,nr=class{constructor(n){this.request=n}request;result={state:"searching",hits:[],runs:0,searchedRuns:0,searchedAttempts:0,gaps:[],gapCount:0,truncated:0};abort=new AbortController;stop(){this.end("stopped")}end(n,o=""){this.result.state==="searching"&&([this.result.state,this.result.error]=[n,o],this.abort.abort())}async run(){try{let n=await this.listRuns();this.result.runs=n.length;for(let o of n)await this.searchRun(o),this.result.searchedRuns++;this.end("done")}catch(n){this.end("failed",Q(n).message)}}async listRuns(){let{namespace:n,name:o}=we(this.request.job),{runs:s}=this.request,a=O(this.request.since),i=[],l;do{let c=C("/v1/runs",{namespace:n,job:o,per_page:Math.min(s+bn,Zu),page_token:l}),{items:m,next_page_token:d,incomplete:u}=await Rn(c,this.abort.signal),p=m.filter(g=>g.started_at&&(!g.ended_at||O(g.ended_at)>=a));i.push(...p.map(({id:g,started_at:b})=>({id:g,started_at:b})));let y=m.at(-1);l=y?.archived&&O(y.ended_at)<a?void 0:d,this.result.hasOlderRuns=i.length>s,this.result.incomplete=!this.result.hasOlderRuns&&O(u?.complete_from)>a?u:void 0}while(l&&!this.result.hasOlderRuns);return i.slice(0,s)}get query(){let{grep:n,ignore_case:o,stream:s,since:a}=this.request;return{grep:n,ignore_case:o,stream:s,since:a}}async searchRun(n){let{result:o,abort:s}=this,a;do{let i=fe(n.id,"/matches",{...this.query,task:this.request.task,page_token:a}),l=await Rn(i,s.signal).catch(c=>{if(Q(c).status!==404)throw c});if(!l)return;o.calledRun??=l.called_run_id,o.truncated+=l.truncated??0,o.searchedAttempts+=l.searched-l.attempts.length;for(let c of l.attempts)await this.finishAttempt(n,c);a=l.next_page_token}while(a)}async finishAttempt(n,o){let{task:s,shard:a,attempt:i}=o,l={run:n,task:s,shard:a,attempt:i,name:o.sharded||o.name?`${s}/${o.name??a}`:s},{lines:c,missing:m}=await Xo({run:n.id,task:s,shard:a,attempt:i},this.query,tr+1,this.abort.signal,o).catch(d=>({lines:o.lines,missing:Q(d).message}));this.abort.signal.throwIfAborted(),this.record(l,c,m),this.abort.signal.throwIfAborted()}record(n,o,s){let{result:a}=this;a.searchedAttempts++,s&&a.gapCount++,s&&a.gaps.length<Qu&&(a.gaps=[...a.gaps,{source:n,why:s}]);let i=tr-a.hits.length;o.length>0&&(a.hits=[...a.hits,...o.slice(0,i).map(l=>({source:n,line:l}))]),o.length>i&&this.end("limited")}};z(["off","已关闭"]);var Fl=["-1h","-24h","-7d","-30d"],jl=["grep","regexp","ignore_case","task","stream","since","runs"];function ws({name:e,label:n,all:o,values:s,textOf:a=String}){return t("select",{name:e,"aria-label":n,children:[t("option",{value:"",children:o}),[...new Set([...s,h(e)])].filter(Boolean).map(i=>t("option",{value:i,selected:i===h(e),children:a(i)},i))]})}var Ku=e=>Fl.includes(e)?r(`Last {duration}
最近{duration}`,{duration:U(Le(e))}):e;function El({job:e,onRepeat:n}){let o=a=>{a.preventDefault();let i=new FormData(a.currentTarget),l=Object.fromEntries(jl.map(c=>[c,i.get(c)??""]));jl.every(c=>l[c]===h(c))?n():W(N(l))},s=e?.spec?.tasks.map(({name:a})=>a)??[];return t("form",{class:"filters log-search",role:"search",onSubmit:o,children:[t("input",{type:"search",name:"grep","data-key":"/",required:!0,"aria-label":r(`Search the output
搜索输出`),placeholder:r(`Search the output
搜索输出`),spellcheck:!1,autocomplete:"off",defaultValue:h("grep")}),t("label",{class:"check",children:[t("input",{type:"checkbox",name:"ignore_case",value:"true",defaultChecked:h("ignore_case")==="true"}),r(`Ignore case
忽略大小写`)]}),t("label",{class:"check",children:[t("input",{type:"checkbox",name:"regexp",value:"true",defaultChecked:h("regexp")==="true"}),r(`Regular expression
正则表达式`)]}),t(ws,{name:"task",label:r(`Task
任务`),all:r(`All tasks
全部任务`),values:s}),t(ws,{name:"stream",label:r(`Stream
输出流`),all:r(`Both streams
两个输出流`),values:["stdout","stderr"]}),t(ws,{name:"since",label:r(`Period
时间范围`),all:r(`Any time
不限时间`),values:Fl,textOf:Ku}),t("label",{class:"check",title:r(`By default, the newest {n} runs are searched, or all runs of the period.
默认搜索最近 {n} 次运行，或所选时间范围内的所有运行。`,{n:bn}),children:[r(`Newest runs
最近运行次数`),t("input",{type:"number",name:"runs",min:1,max:Dn,defaultValue:h("runs")})]}),t("button",{type:"submit",class:"primary",children:r(`Search
搜索`)})]})}var Xu=200;function Yu(e){let n=Math.min(ve("runs"),Dn)||(h("since")?Dn:bn),o=Zo({text:h("grep"),regexp:h("regexp")==="true"}),[s,a,i]=[h("task"),h("stream"),h("since")];return{job:e,runs:n,grep:o,task:s,stream:a,since:i,ignore_case:h("ignore_case")==="true"}}var or;function ep(e){let n=JSON.parse(e);if(!n.grep)return;if(or?.key===e&&or.visit!==Kt.peek())return or.search;let o=Ze(n.since??"",he()),s=new nr({...n,since:o?lt(o):n.since});return s.run(),s}function tp(e,n){let[o,s]=_(),[,a]=_(0);return te(()=>{let i=ep(e),l=Kt.peek();if(s(i),!i)return;let c=setInterval(()=>{i.result.state!=="searching"&&clearInterval(c),a(m=>m+1)},Xu);return()=>{clearInterval(c),i.stop(),or={key:e,visit:l,search:i}}},[e,n]),o}var rr=({run:e,task:n,shard:o,attempt:s},a)=>Ce(e.id,{task:n,shard:o,attempt:s,line:a});function np({request:e,result:{hits:n,state:o}}){let s=pe(()=>Ko(e),[e]),a=[{title:r(`Time
时间`),width:be,cell:({source:c,line:m})=>t(S,{at:m.time??c.run.started_at,job:e.job})},{title:r(`Run
运行`),width:140,show:"minor",cell:({source:c})=>t("span",{class:"mono",children:Mr(c.run.id)})},{title:r(`Task
任务`),share:20,cell:({source:c})=>t(qt,{name:c.name,number:c.attempt})},{title:r(`Line
行`),cell:({source:c,line:m})=>t("a",{class:"hit",href:rr(c,bs(m)),children:m.text.trim()?t(Yo,{line:m.text,pattern:s}):r(`(empty line)
（空行）`)})}],i=({source:c,line:m})=>`${rr(c)} ${bs(m)}`,l=o==="searching"?r(`Searching…
正在搜索…`):r(`No line matches in the output that was searched.
已搜索的输出中没有匹配的行。`);return t(D,{label:r(`Matches
匹配项`),tall:!0,columns:a,rows:n,keyOf:i,empty:l})}function op({result:{gaps:e,gapCount:n}}){return t(k,{tone:"warn",children:t("details",{open:n<=3,children:[t("summary",{children:r(`The output of {n} attempt was not searched completely.|The output of {n} attempts was not searched completely.
有 {n} 次尝试的输出未能完整搜索。`,{n})}),e.map(({source:o,why:s})=>t("p",{children:[t("a",{href:rr(o),children:`${Mr(o.run.id)} ${o.name} #${o.attempt}`}),": ",s]},rr(o))),n>e.length&&r(`and {n} more
另有 {n} 项`,{n:n-e.length})]})})}function rp({request:e,result:n}){let{state:o,truncated:s,calledRun:a}=n;return t(f,{children:[o==="failed"&&t(k,{tone:"bad",children:n.error}),o==="stopped"&&t(k,{tone:"warn",children:r(`The search was stopped, so more lines may match.
搜索已停止，可能还有其他匹配的行。`)}),o==="limited"&&t(k,{tone:"warn",children:r(`The search ended after {n} lines. Narrow it to see the others.
搜索在找到 {n} 行后结束。请缩小范围以查看其余的行。`,{n:tr})}),n.gapCount>0&&t(op,{result:n}),s>0&&t(k,{tone:"info",children:r(`The beginning of some output was dropped because of output_limit, and was not searched (attempts: {n}).
部分输出的开头因 output_limit 已被丢弃，未被搜索（{n} 次尝试）。`,{n:s})}),n.hasOlderRuns&&t(k,{tone:"info",children:r(`Older runs are not searched, because the limit is {n}.
搜索上限为 {n} 次运行，更早的运行未被搜索。`,{n:e.runs})}),t(ge,{of:n}),a&&t(k,{tone:"info",children:[r(`Called runs are not searched. Search the job of such a run instead:
被调用的运行不在搜索范围内。请改为搜索其所属的作业：`)," ",t(X,{id:a})]})]})}function sp({request:e,result:n,onStop:o}){let{hits:s,searchedRuns:a,runs:i,searchedAttempts:l,state:c}=n,m=t(f,{children:[t("small",{role:"status","aria-busy":c==="searching",children:r(`Runs searched: {done} of {runs}. Attempts searched: {attempts}.
已搜索 {done} / {runs} 次运行，共 {attempts} 次尝试。`,{done:a,runs:i,attempts:l})}),c==="searching"&&t("button",{onClick:o,children:r(`Stop
停止`)})]});return t(P,{title:r(`Matching lines: {count}
匹配的行数：{count}`,{count:s.length}),actions:m,class:"hits",children:[t(rp,{request:e,result:n}),(c!=="failed"||s.length>0)&&t(np,{request:e,result:n})]})}function Dl({id:e,job:n}){let[o,s]=_(0),a=tp(JSON.stringify(Yu(e)),o);return t(f,{children:[t(El,{job:n,onRepeat:()=>s(o+1)},Kt.value),a?t(sp,{request:a.request,result:{...a.result},onStop:()=>a.stop()}):t(J,{children:r(`Search the output of the job's newest {n} runs, or of a period.
搜索此作业最近 {n} 次运行或某个时间范围内的输出。`,{n:bn})})]})}var sr=["missed","overlap","paused","blackout","calendar","shadow","superseded","restored"],zt=10;function ap({job:e}){let n=T(e),o=Object.values(e.excluded??{}).reduce((s,a)=>s+a,0);return!e.first&&!e.note&&o===0?null:t("p",{children:[V(n),": ",t(S,{at:e.first,job:n})," – ",t(S,{at:e.last,job:n})," ",o>0&&r(`Times that the schedule excludes: {n}.
被计划排除的时间：{n} 个。`,{n:o})," ",dt(e.note??"",n)]})}function ip({time:e}){let n=T(e),o=e.resumes?r(`Its run is resumed.
将继续原运行。`):r(`It gets a new run.
将启动新的运行。`);return t("p",{children:[t(R,{state:e.state})," ",V(n)," ",t(S,{at:e.time,job:n})," ",t("strong",{children:e.left_out?r(`Left out:
已略过：`):o})," ",dt(e.left_out??"",n)," ",e.may_have_run&&r(`Its result was lost, so its work may have been done.
其结果已丢失，工作可能已经完成。`),e.fix&&t(f,{children:[t("br",{}),t("code",{children:e.fix})]})]})}function vs(e,n){let o=c=>e.reduce((m,d)=>m+(d[c]??0),0),[s,a]=[o("undecided"),o("left_out")-o("undecided")],i=e.flatMap(c=>c.times??[]).sort((c,m)=>+!c.left_out-+!m.left_out),l=e.flatMap(c=>c.jobs);return t(f,{children:[t("p",{children:[t("strong",{children:r(`{n} run will be queued.|{n} runs will be queued.
将有 {n} 次运行加入队列。`,{n:o("queued")})})," ",a>0&&r(`Times left out because they may have run already: {n}.
因可能已运行而略过的时间：{n} 个。`,{n:a})," ",s>0&&r(`Times that need your decision: {n}.
需要你决定的时间：{n} 个。`,{n:s})]}),l.slice(0,zt).map((c,m)=>t(ap,{job:c},m)),l.length>zt&&r(`and {n} more
另有 {n} 项`,{n:l.length-zt}),i.slice(0,zt).map((c,m)=>t(ip,{time:c},m)),i.length>zt&&r(`Only the first {n} times are listed.
仅列出前 {n} 个时间。`,{n:zt}),(s>0||n)&&t(Re,{name:"again",defaultChecked:n,label:r(`Start new runs instead, which also repeat the tasks that have succeeded
改为启动新的运行，已成功的任务也会重新运行`)},"again")]})}var Ml=()=>({"Accept-Language":se.value}),Jl=e=>M("POST",C("/v1/heal",e),void 0,Ml()),ks=e=>r(`{n} run was queued.|{n} runs were queued.
已将 {n} 次运行加入队列。`,{n:e});function xs({queued:e,jobs:n,times:o}){if(e===0)throw new Se(o?.[0]?.left_out??n[0]?.note??r(`Nothing was queued: no time in this period needs a run.
未加入队列：此时间范围内没有需要运行的时间。`));return e}var Bl=()=>t("p",{children:r(`Makes up each time with the current version, oldest first. A run that has partly succeeded is resumed.
按当前版本，从早到晚补跑每个时间。已部分成功的运行将从中断处继续。`)}),Ts=e=>e.schedules.length>0||!!e.after,ql=({zone:e,period:n})=>t(f,{children:[t("div",{class:"columns",children:[t(Er,{name:"from",label:r(`From
从`),zone:e,initial:n?.from,required:!0}),t(Er,{name:"to",label:r(`Until
至`),zone:e,initial:n?.to,hint:r(`Not included. The default is now.
不含此时间。默认为现在。`)})]}),t(B,{name:"parallel",type:"number",min:1,placeholder:"1",label:r(`Concurrent runs
并发运行数`),hint:r(`More than 1 requires the overlap policy allow.
大于 1 时，重叠策略须为 allow。`)})]}),zl=(e,n)=>({from:Dr(e,"from",n),to:Dr(e,"to",n),parallel:I(e,"parallel")});function Wl(e){let n=T(e),o=Z(n),s=e.spec?.params??[],a=c=>I(c,"times")==="failed"&&c.has("again"),i=(c,m)=>{let d=I(c,"times"),u={...zl(c,o),again:d==="again"||a(c),failed:d==="failed",dry_run:m};return M("POST",G(n,"/backfill",u),{params:Ma(c)},Ml())},l=c=>i(c,!1).then(xs);return{verb:r(`Backfill
回填`),effect:ks,icon:"play",body:t(f,{children:[t("p",{children:r(`Runs the current version once for each scheduled time in a past period, oldest first.
按当前版本，从早到晚为过去一段时间内的每个计划时间运行一次。`)}),t(ql,{zone:o}),t(le,{name:"times",label:r(`Times to run
要运行的时间`),options:[["",r(`Times that have had no run
尚未运行的时间`)],["failed",r(`Times whose latest run failed
最近一次运行失败的时间`)],["again",r(`All times, even if they have run
所有时间，包括已运行的`)]]}),t(Ia,{params:s}),t(Tt,{dryRun:async c=>vs([await i(c,!0)],a(c))})]}),targets:Ts(e)?[{name:V(n),requires:lo(n),perform:l}]:[]}}var Hl=e=>({verb:r(`Cancel queued runs
取消排队的运行`),icon:"cross",dangerous:!0,body:t("p",{children:r(`All queued times of this job are removed from the queue. Runs that have started continue.
此作业所有排队中的时间将移出队列。已启动的运行不受影响。`)}),effect:n=>r(`{n} time was removed from the queue.|{n} times were removed from the queue.
已从队列中移除 {n} 个时间。`,{n}),targets:[{name:V(e),requires:lo(e),perform:async()=>(await M("DELETE",G(e,"/backfill"))).times}]});function ar(e,n,o,s){let a=e.namespace==="*",i=(l,c)=>{let m=jt(l,"namespace")??e.namespace,d=I(l,"reason"),u=d==="undone"?{undone:!0}:{reason:d},p={...e,...zl(l,o),...u,namespace:m,again:l.has("again"),dry_run:c};return Jl(p)};return{verb:r(`Make up times
补跑`),effect:ks,icon:"play",body:t(f,{children:[t(Bl,{}),a&&t(B,{name:"namespace",label:r(`Namespace
命名空间`),defaultValue:eo("*"),hint:r(`* means all namespaces.
* 表示所有命名空间。`)}),t(ql,{zone:o,period:s}),t(le,{name:"reason",initial:s?.times,label:r(`Times to run
要运行的时间`),options:[["undone",r(`Failed, cancelled and missed times
失败、已取消和错过的时间`)],["",r(`Skipped for any reason except calendar, shadow and restored
因日历排除、影子模式和从备份恢复以外的原因而跳过`)],...sr.map(l=>[l,`${L("skipped")}: ${po(l)}`])]}),t(Tt,{dryRun:async l=>vs([await i(l,!0)],l.has("again"))})]}),targets:[{name:n,requires:{to:"operate",namespace:a?void 0:e.namespace},perform:l=>i(l,!1).then(xs)}]}}var _s=({undone:e})=>e==="failed"||e==="cancelled";async function Il(e,n,o){let{namespace:s,job:a,reason:i,scheduled_at:l,until:c}=e,m={namespace:s,job:a,from:l,to:lt(O(c??l)+1),..._s(e)?{undone:!0}:{reason:i}},d=p=>Jl({...m,...p}),u=n.has("again")&&!!(await d({dry_run:!0})).undecided;return d({again:u,dry_run:o})}function lp(e){let n=s=>(s.count??1)-(s.healed??0),o=e.filter(s=>_s(s)||s.outcome==="skipped"&&s.undone!=="queued"&&n(s)>0);return{verb:r(`Make up times
补跑`),effect:ks,icon:"play",body:t(f,{children:[t(Bl,{}),o.some(s=>s.reason==="restored")&&t("p",{children:t("strong",{children:r(`Times that a restore skipped may have run. Check that before you run them.
从备份恢复时跳过的时间可能已运行，请先确认再补跑。`)})}),o.length>zt?t("p",{children:r(`Up to {n} runs will be queued.
最多 {n} 次运行将加入队列。`,{n:o.reduce((s,a)=>s+Math.max(n(a),1),0)})}):t(Tt,{dryRun:async s=>vs(await Promise.all(o.map(a=>Il(a,s,!0))),s.has("again"))})]}),targets:o.map(s=>({name:`${V(T(s))} ${It(O(s.scheduled_at),Z(T(s)))}`,requires:lo(T(s)),perform:a=>Il(s,a,!1).then(xs)}))}}var In=e=>[lp(e.filter(n=>!n.upstream?.had_params)),ln(e.flatMap(n=>n.upstream?.had_params&&_s(n)&&n.run_id&&n.result?{...n,id:n.run_id,state:n.result}:[]))];function Vl({id:e,job:n}){let{namespace:o,name:s}=we(e),a=`/v1/jobs/${encodeURIComponent(s)}/backfill`,i=de(a,{namespace:o},{on:["run","audit"],every:5e3}),l=i.rows?.some(m=>m.queued)||i.data?.next_page_token,c=n&&t(f,{children:[t(F,{action:Wl(n)}),Ts(n)&&t(F,{action:ar({namespace:o,job:s},V(e),Z(e))}),l&&t(F,{action:Hl(e)})]});return t(P,{title:r(`Runs for past times
为过去的时间运行`),actions:c,children:t(Oe,{label:r(`Backfills
回填`),list:i,columns:[{title:r(`Due
计划时间`),width:be,cell:m=>t(S,{at:m.time,job:e})},{title:r(`State
状态`),width:124,cell:m=>t(R,{state:m.queued?"queued":m.result??"started"})},{title:r(`Run
运行`),width:134,cell:m=>t(X,{id:m.run_id})},{title:r(`Trigger
触发方式`),width:100,show:"minor",cell:m=>L(m.trigger)},{title:r(`Details
详情`),cell:m=>t(E,{text:m.blocked??Ae(m.by),job:e})}],keyOf:m=>m.time??"",empty:r(`No runs have been requested for past times.
尚未请求为过去的时间运行。`)})})}var cp=e=>e.split(za).map((n,o)=>o%2?t(X,{id:n},o):n),mp=/(?<=: |：)(rota .*?)(?=\. [A-Z]|。|\.?$)/s;function Ul({text:e,job:n}){return t(f,{children:e.split(mp).map((o,s)=>s%2?t("code",{children:o},s):cp(dt(o,n)))})}function yn({why:e,job:n}){return t("div",{class:"explanation",children:e.lines.map((o,s)=>{let{label:a="",cause:i}=e.untranslated?.find(c=>c.line===s)??{},l=i?`${a}：${go(i)}`:o;return t("p",{children:[e.output_lines?.includes(s)?t(At,{text:l}):t(Ul,{text:l,job:n}),i&&!l.includes(i.text)&&t("small",{class:"muted",lang:"en",children:t(Ul,{text:i.text,job:n})})]},s)})})}var ir=(e,n)=>`${e}@${n??""}`;function Cs({fire:{undone:e,healed:n=0,count:o=1,healed_by:s,heal_result:a}}){return e==="queued"||s&&!a?t(R,{state:"running",children:r(`healing
补跑中`)}):s&&e==="failed"?t(R,{state:"failed",children:r(`heal failed
补跑失败`)}):s&&e==="cancelled"?t(R,{state:"cancelled",children:r(`heal cancelled
补跑已取消`)}):o>1&&n>0&&n<o?t(R,{state:"partial",children:`${L("healed")} ×${A(n)}`}):a==="succeeded"||n>0?t(R,{state:"healed"}):null}function dp({fire:e}){let n=T(e),o={from:e.scheduled_at,to:lt(O(e.until)+1),version:e.version,schedule:e.schedule,n:1e3},s=x(G(n,"/times",o));return t(q,{of:s,children:({times:a,count:i})=>t(f,{children:[t(D,{label:r(`Due times
计划时间`),columns:[{title:r(`Due times
计划时间`),cell:l=>t(S,{at:l,job:n})}],rows:a,keyOf:String,empty:r(`Nothing matches.
没有匹配项。`)}),i>a.length&&t("p",{class:"muted",children:r(`and {n} more
另有 {n} 项`,{n:i-a.length})})]})})}function up({job:e,at:n}){let o={on:["fire","run"],job:e},s=x(G(e,"/why",{at:n,lang:se.value}),o),i=x(G(e,"/fires",{from:n,to:lt(O(n)+1),per_page:10}),o).data?.items.find(l=>O(l.scheduled_at)===O(n));return t(f,{children:[t(ne,{rows:[[r(`Job
作业`),t(Xe,{id:e})],[r(`Due
计划时间`),t(S,{at:n,job:e})],[r(`Until
至`),i?.until&&t(S,{at:i.until,job:e})],[r(`Run
运行`),i?.run_id&&t(X,{id:i.run_id})],[r(`Upstream run
上游运行`),i?.upstream?.run_id&&t(X,{id:i.upstream.run_id})],[r(`Upstream succeeded
上游成功时间`),i?.upstream&&t(S,{at:i.upstream.due_at,job:e})],[r(`Upstream day
上游日期`),i?.upstream?.day],[r(`Parameters
参数`),i?.upstream?.had_params&&r(`Given by the upstream run. Only a retry keeps them.
由上游运行传入，只有重试才会保留。`)],[r(`Make-up run
补跑运行`),i?.healed_by&&t("span",{class:"spaced",children:[t(X,{id:i.healed_by}),t(Cs,{fire:i})]})]]}),t(q,{of:s,children:l=>t(yn,{why:l,job:e})}),i?.until&&t(dp,{fire:i}),t("div",{class:"actions",children:i&&In([i]).map(l=>t(F,{primary:!0,action:l},l.verb))})]})}function lr(){let[e,n]=h("open").split("@");return!e||!n||!/^\d{4}-/.test(n)||!Ze(n,0)?null:t(oo,{title:r(`A due time of {job}
{job} 的一次计划`,{job:V(e)}),wide:!0,onClose:()=>W(N({open:null})),children:t(up,{job:e,at:n},h("open"))})}var Gl=26,pp=4,fp=["25","50","200"],cr=e=>`${e.due??""} ${e.run_id??""}`,Ps=(e,n,o)=>n.run_id&&n.cells?Ce(n.run_id,{task:o}):N({open:ir(e,n.due)}),Mn=e=>O(e.for??e.due),wn=e=>e.ended_at??e.state==="running"?rn(e,he()):0,Ss=(e,n)=>Le(e.durations?.[n]??"")||0;function hp(e){let n=e.flatMap(o=>o.state==="succeeded"?wn(o):[]).sort((o,s)=>o-s);return n[n.length>>1]??0}function Rs(e,n){let{state:o,reason:s,cause:a,count:i}=n;return[...[It(Mn(n),Z(e)),L(o||"undecided"),s&&po(s),i>1&&`×${i}`],wn(n)>0&&U(wn(n)),a&&Wa(a,e)].filter(Boolean).join(" · ")}function gp(e,n,o){if(n.state==="skipped")return Rs(e,n);let s=Ss(n,o);return[It(Mn(n),Z(e)),L(n.cells?.[o]??""),s>0&&U(s)].filter(Boolean).join(" · ")}function Zl({state:e,to:n,label:o,stop:s,share:a=0}){let{tone:i,icon:l}=Ie(e);return t("a",{class:`cell ${i}`,href:n,title:o,"aria-label":o,tabIndex:s?0:-1,"data-state":e,children:[t(ae,{name:l}),a>0&&t("span",{class:"took",style:{width:`${a*100}%`}})]})}function bp({id:e,columns:n,task:o,row:s}){let a=Math.max(1,...n.map(l=>Ss(l,s))),i=l=>{let c=l.state==="skipped"?Ir(l.state,l.reason):l.cells?.[s],m=`${o}: ${gp(e,l,s)}`;return c&&t(Zl,{state:c,to:Ps(e,l,o),label:m,share:Ss(l,s)/a})};return t("tr",{children:[t("th",{scope:"row",title:o,children:o}),n.map(l=>t("td",{children:i(l)},cr(l)))]})}function yp({id:e,grid:{tasks:n,columns:o}}){let s=o.toReversed(),a=H(null);ue(()=>a.current?.scrollBy(a.current.scrollWidth,0),[s.length]);let{first:i,last:l}=bo(a,n.length,Gl),c=Math.max(1,...s.map(wn)),m=Z(e),d=b=>b>0&&t("tr",{"aria-hidden":!0,style:{height:`${b*Gl}px`}}),u=s.map(Mn),p=(Math.max(...u)-Math.min(...u))/s.length,[y,g]=p>5*36e5?[5,10]:p>15e3?[11,16]:[11,19];return t("div",{class:"grid",ref:a,tabIndex:0,role:"group","aria-label":r(`History
历史`),children:t("table",{children:[t("thead",{children:[t("tr",{class:"durations",children:[t("th",{scope:"row",children:c>1?U(c):r(`Duration
耗时`)}),s.map(b=>t("td",{title:Rs(e,b),children:t("span",{class:Ie(b.state).tone,style:{height:`${wn(b)/c*100}%`}})},cr(b)))]}),t("tr",{class:"dues",children:[t("th",{scope:"row",children:r(`Due
计划时间`)}),s.map((b,v)=>t("td",{children:v%pp===0&&t("span",{children:De(Mn(b),m).slice(y,g)})},v))]}),t("tr",{class:"outcomes",children:[t("th",{scope:"row",children:r(`Outcome
结果`)}),s.map((b,v)=>t("th",{scope:"col",children:t(Zl,{state:Ir(b.state,b.reason),to:Ps(e,b),label:Rs(e,b),stop:v===s.length-1})},cr(b)))]})]}),t("tbody",{children:[d(i),n.slice(i,l).map((b,v)=>t(bp,{id:e,columns:s,task:b,row:i+v},b)),d(n.length-l)]})]})})}var Ql={factor:1.5,by:1e3};function wp(e,n){let o=s=>{let a=wn(s);return a?t("span",{class:"spaced",children:[t(Ye,{run:s}),n>0&&a>n*Ql.factor&&a>n+Ql.by&&t("small",{class:"warn-text",children:r(`{n}× usual
平时的 {n} 倍`,{n:Math.round(a/n*10)/10})})]}):t(Te,{})};return[{title:r(`Due
计划时间`),width:be,cell:s=>t("a",{href:Ps(e,s),children:t(S,{at:Mn(s),job:e})})},{title:r(`Outcome
结果`),width:200,cell:s=>t("span",{class:"spaced",children:[t(fo,{state:s.state,reason:s.reason}),s.count>1&&`×${A(s.count)}`]})},{title:r(`Duration
耗时`),width:170,cell:o},{title:r(`Cause
原因`),cell:s=>t(Ct,{of:["failed","cancelled","healed"].includes(s.state)?{failure:s.cause}:s,job:e})}]}function Kl({id:e}){let n=Math.min(ve("runs")||50,1e3),o={on:["run","fire","job"],job:e},s=x(G(e,"/grid",{runs:n}),o),a=x(G(e,"/why",{lang:se.value}),{...o,every:5e3}).data,i=hp(s.data?.columns??[]),l=t(f,{children:[i>0&&t("span",{class:"muted",children:r(`Usually takes {duration}
通常耗时 {duration}`,{duration:U(i)})}),t(qe,{label:r(`Due times
计划时间`),value:String(n),options:fp.map(c=>[c,c]),onChange:c=>W(N({runs:c}))})]});return t(f,{children:[t(ge,{of:s.data}),t(P,{title:r(`Recent due times
最近的计划时间`),actions:l,children:t(q,{of:s,children:c=>c.columns.length===0?t(J,{children:c.incomplete?r(`No runs of this job are stored.
没有保存该作业的任何运行。`):r(`The job has not been due and has not run yet.
尚未到期，也未运行过。`)}):t(yp,{id:e,grid:c})})}),!!s.data?.columns.length&&t(D,{label:r(`Due times
计划时间`),columns:wp(e,i),rows:s.data.columns,keyOf:cr,empty:""}),a&&t(P,{title:r(`Current status
当前情况`),children:t(yn,{why:a,job:e})}),t(lr,{})]})}var vn={width:176,height:44},mr={x:56,y:14},dr=16,vp=2e4;function As(e){let n=new Map(e.map(({name:o},s)=>[o,s]));return e.map(({depends_on:o=[]})=>[...new Set(o)].flatMap(s=>n.get(s)??[]))}function Ls(e){let n=e.map(()=>0),o=e.map(i=>i.length),s=e.map(()=>[]);e.forEach((i,l)=>i.forEach(c=>s[c]?.push(l)));let a=o.flatMap((i,l)=>i===0?[l]:[]);for(let i of a)for(let l of s[i]??[])n[l]=Math.max(n[l]??0,(n[i]??0)+1),(o[l]=(o[l]??0)-1)===0&&a.push(l);return n}function kp(e){for(let o of e)o.y=o.sources.reduce((s,a)=>s+a.y,0)/(o.sources.length||1);e.sort((o,s)=>o.y-s.y);let n=[];e.forEach((o,s)=>{let a={first:s,count:1,top:o.y-o.height/2,height:o.height};for(let i;(i=n.at(-1))&&i.top+i.height>a.top;n.pop()){let l=i.count+a.count,c=(i.top*i.count+(a.top-i.height)*a.count)/l;a={first:i.first,count:l,top:c,height:i.height+a.height}}n.push(a)});for(let o of n){let s=o.top;for(let a of e.slice(o.first,o.first+o.count))a.y=s+a.height/2,s+=a.height}}function Ns(e,n=[]){let o=As(e),s=Ls(o),a=[],i=[];s.forEach((b,v)=>i[b]=Math.max(i[b]??vn.width,n[v]??0));let l=[dr];for(let b of i)l.push((l.at(-1)??0)+b+mr.x);let c=(b,v,w)=>{let $={x:l[b]??0,y:0,width:i[b]??0,height:v,sources:w};return(a[b]??=[]).push($),$},m=s.map(b=>c(b,vn.height+mr.y,[])),d=0,u=o.flatMap((b,v)=>b.map(w=>{let[$=0,Y=0]=[s[w],s[v]],re=[],ee=m.slice(w,w+1);if(d+Y-$<=vp)for(let _e=$+1;_e<Y;_e++,d++)re.push(...ee=[c(_e,mr.y,ee)]);return m[v]?.sources.push(...ee),{from:w,to:v,through:re}}));a.forEach(kp);let p=a.flat(),y=p.reduce((b,v)=>Math.min(b,v.y-v.height/2),0)-dr;for(let b of p)b.y-=y;let g=p.reduce((b,v)=>Math.max(b,v.y+v.height/2),0)+dr;return{places:m,edges:u,width:(l.at(-1)??0)-mr.x+dr,height:g}}var Yl=300,Xl=100,Os=e=>e.replace(/\d+/g,"*");function ec(e){let n=As(e),o=Ls(n),s=Math.ceil((o.reduce((c,m)=>Math.max(c,m),0)+1)/Xl),a=e.map(({name:c},m)=>`${o[m]??0} ${Os(c)}`),i=new Set(a).size<=Xl?a:o.map(c=>String(Math.floor(c/s))),l=new Map;return i.forEach((c,m)=>{let d=l.get(c)??{members:[],stems:new Set,before:new Set};l.set(c,d),d.members.push(m),d.stems.add(Os(e[m]?.name??""));for(let u of n[m]??[])i[u]!==c&&d.before.add(i[u]??"")}),[...l].map(([c,{members:m,stems:d,before:u}])=>{let p=e[m[0]??0]?.name??"",y=m.length===1?p:d.size===1?Os(p):`${p}, …`;return{name:c,label:y,members:m,depends_on:[...u]}})}function xp(e,n,o){let s=a=>{if(!a.ctrlKey&&!a.metaKey)return;a.preventDefault();let i=a.deltaY*(a.deltaMode===WheelEvent.DOM_DELTA_PIXEL?1:16);n(1.008**-Math.min(Math.max(i,-30),30),{x:a.clientX,y:a.clientY})};e.addEventListener("wheel",s,{passive:!1,signal:o})}function Tp(e,n,o){let s=0,a=i=>{let[l,c]=i.touches,m=l&&c?Math.hypot(l.clientX-c.clientX,l.clientY-c.clientY):0;l&&c&&i.cancelable&&i.preventDefault(),l&&c&&i.type==="touchmove"&&s>0&&m>0&&n(m/s,{x:(l.clientX+c.clientX)/2,y:(l.clientY+c.clientY)/2}),s=m};e.addEventListener("touchstart",a,{passive:!1,signal:o}),e.addEventListener("touchmove",a,{passive:!1,signal:o})}function _p(e,n){let o,s=!1,a=c=>{let m=c.target===e&&(c.offsetX>=e.clientWidth||c.offsetY>=e.clientHeight);s=!1,!(c.button!==0||m)&&(o={x:c.clientX,y:c.clientY,left:e.scrollLeft,top:e.scrollTop})},i=c=>{if(c.buttons!==1&&(o=void 0),!o)return;let[m,d]=[c.clientX-o.x,c.clientY-o.y];s||=Math.hypot(m,d)>4,s&&e.scrollTo(o.left-m,o.top-d)},l=c=>{let m=c.detail===0;!s||m||(c.preventDefault(),c.stopPropagation())};e.addEventListener("mousedown",a,{signal:n}),e.addEventListener("click",l,{capture:!0,signal:n}),e.addEventListener("dragstart",c=>c.preventDefault(),{signal:n}),addEventListener("mousemove",i,{signal:n}),addEventListener("mouseup",()=>o=void 0,{signal:n})}function tc(e,n){let o=new AbortController;return xp(e,n,o.signal),Tp(e,n,o.signal),_p(e,o.signal),()=>o.abort()}var nc=2,Cp=.25,Sp=.6,Rp=200,oc=e=>({x:e.clientWidth/2,y:e.clientHeight/2}),rc=(e,{width:n,height:o})=>Math.min((e.offsetWidth-2)/n,(e.offsetHeight-2)/o,1),Pp=(e,{width:n,height:o},s)=>({x:Math.max(e.clientWidth-n*s,0)/2,y:Math.max(e.clientHeight-o*s,0)/2});function Ap(e,n,o,s,a){let{left:i,top:l}=e.getBoundingClientRect(),c=a?{x:a.x-i,y:a.y-l}:oc(e),m=Pp(e,n,o),d={x:(e.scrollLeft+c.x-m.x)/o,y:(e.scrollTop+c.y-m.y)/o},u=Math.min(rc(e,n),Cp);return{scale:Math.min(Math.max(o*s,u),nc),at:d,on:c}}function Lp(){let e=Number(h("zoom"));return e>=1e-4&&e<=nc?e:1}function sc(e,n){let[o,s]=_(()=>({scale:Lp()})),{scale:a}=o,i=H(a);ue(()=>{let{scale:c,at:m,on:d}=o;i.current=c,m&&d&&e.current?.scrollTo(m.x*c-d.x,m.y*c-d.y),e.current?.dispatchEvent(new Event("scroll"))},[e,o]),te(()=>{let c=setTimeout(()=>ke({zoom:a===1?null:Number(a.toPrecision(4))}),Rp);return()=>clearTimeout(c)},[a]);let l=pe(()=>{let c=m=>{e.current&&s(m(e.current,i.current))};return{zoom:(m,d)=>c((u,p)=>Ap(u,n,p,m,d)),fit:()=>c(m=>({scale:rc(m,n)})),show:({x:m,y:d,width:u},p)=>c((y,g)=>({scale:p&&g<Sp?1:g,at:{x:m+u/2,y:d},on:oc(y)}))}},[e,n]);return ue(()=>e.current?tc(e.current,l.zoom):void 0,[e,l]),{scale:a,...l}}var kn=400,ur=600,ac=800,Np=.2,Op=5,pr=(e,n,o=n)=>o.x+o.width>=e.x&&n.x<=e.x+e.width&&Math.max(n.y,o.y)>=e.y&&Math.min(n.y,o.y)<=e.y+e.height;function $p(e,n,o){let{x:s,y:a}={x:e.x+e.width,y:e.y},i=`M${s} ${a}`;for(let l of[...n,o]){let c=(s+l.x)/2;i+=`C${c} ${a} ${c} ${l.y} ${l.x} ${l.y}`,[s,a]=[l.x+l.width,l.y],i+=l===o?"m-6 -4l6 4l-6 4":`H${s}`}return i}function jp(e,{edges:n,places:o}){let[s,a]=[[],[]],i=n.length<ur?ur:ur/10;for(let{from:l,to:c,through:m}of n){let[d,u]=[o[l],o[c]];if(!d||!u||!pr(e,d,u))continue;let[p,y]=pr(e,d)&&pr(e,u)?[s,ur*2]:[a,i];p.length<y&&p.push($p(d,m,u))}return[...s,...a].join("")}function Fp({vertices:e,scale:n}){let o={idle:"",good:"",warn:"",busy:"",bad:""};for(let[{x:s,y:a,width:i},{state:l="",unmatched:c}]of e){let{tone:m}=Ie(c?"":l),d=l==="failed"||l==="running"?Op/n:0,u=Math.max(vn.height,d);o[m]+=`M${s} ${a-u/2}h${Math.max(i,d)}v${u}H${s}z`}return t(f,{children:Object.entries(o).map(([s,a])=>t("path",{class:`marks ${s}`,d:a},s))})}function Ep({place:e,of:n,to:o,current:s}){let{name:a,state:i,detail:l,note:c,group:m,unmatched:d}=n,{tone:u,icon:p}=Ie(i??""),y={left:`${e.x}px`,top:`${e.y-vn.height/2}px`,width:`${e.width}px`,height:`${vn.height}px`};return t("a",{href:o,class:`vertex ${u} ${m?"group":""} ${d?"unmatched":""}`,style:y,title:c?`${a}: ${c}`:a,"data-state":i,"aria-current":s||void 0,children:[t(ae,{name:p}),t("strong",{children:a}),t("small",{children:[i&&L(i),l].filter(Boolean).join(" · ")})]})}function ic({scroller:e,camera:{scale:n,zoom:o},layout:s,boxes:a,linkAt:i,current:l}){let c=sn(e),[m,d]=_(0),[u,p]=_(0),y=({currentTarget:$})=>{d($.scrollLeft-$.scrollLeft%kn),p($.scrollTop-$.scrollTop%kn)},g={x:m-kn,y:u-kn,width:c.width+3*kn,height:c.height+3*kn},b={x:g.x/n,y:g.y/n,width:g.width/n,height:g.height/n},v=s.places.flatMap(($,Y)=>a[Y]&&pr(b,$)?[[$,a[Y],Y]]:[]),w=v.length>ac||n<Np;return t("div",{class:"graph",ref:e,style:{height:`${s.height+20}px`},tabIndex:0,role:"group","aria-label":r(`Graph
依赖图`),onScroll:y,children:t("div",{class:w?"miniature":void 0,style:{width:`${s.width*n}px`,height:`${s.height*n}px`},onClick:w?$=>o(1/n,{x:$.clientX,y:$.clientY}):void 0,children:[t("svg",{"aria-hidden":!0,width:g.width,height:g.height,viewBox:`${b.x} ${b.y} ${b.width} ${b.height}`,style:{left:`${g.x}px`,top:`${g.y}px`},children:[v.length<=ac&&t("path",{d:jp(b,s)}),w&&t(Fp,{vertices:v,scale:n})]}),t("div",{style:{transform:`scale(${n})`},children:!w&&v.map(([$,Y,re])=>t(Ep,{place:$,of:Y,to:i(re),current:re===l},re))})]})})}var lc=1.4,Dp=["running","pending","waiting","failed"];function Ip(e,{places:n}){let o=Dp.find(s=>e.some(a=>a.state===s));return o?n.filter((s,a)=>e[a]?.state===o).sort((s,a)=>s.x-a.x)[0]:n[0]}function Mp(e,n,o){let s=h("run"),a=H(void 0);ue(()=>{let l=new AbortController;for(let c of["pointerdown","pointermove","wheel","focusin"])e.current?.addEventListener(c,()=>a.current=s,{passive:!0,signal:l.signal});return()=>l.abort()},[e,s]);let i=H(void 0);ue(()=>{let l=i.current!==n;i.current=n,o&&(l||a.current!==s)&&n(o)},[n,o,s])}function Jp({camera:{scale:e,zoom:n,fit:o}}){return t("div",{class:"choice",role:"group","aria-label":r(`Zoom
缩放`),children:[t("button",{"data-key":"-","aria-label":r(`Zoom out
缩小`),title:`${r(`Zoom out
缩小`)} (-)`,onClick:()=>n(1/lc),children:t(ae,{name:"dash"})}),t("button",{class:"scale","data-key":"1",title:`${r(`Actual size
实际大小`)} (1)`,onClick:()=>n(1/e),children:[Math.max(Math.round(e*100),1),"%"]}),t("button",{"data-key":"+","aria-label":r(`Zoom in
放大`),title:`${r(`Zoom in
放大`)} (+)`,onClick:()=>n(lc),children:t(ae,{name:"plus"})}),t("button",{"data-key":"0",title:`${r(`Show the whole graph
显示整个依赖图`)} (0)`,onClick:o,children:r(`Fit
适应窗口`)})]})}function $s({layout:e,boxes:n,linkAt:o,found:s,current:a}){let i=H(null),l=H(null),c=sc(l,e),{show:m}=c,d=e.places[s??-1];return Mp(i,m,d?void 0:Ip(n,e)),ue(()=>d&&m(d,!0),[m,d]),t("div",{class:"explorer",ref:i,children:[t(Jp,{camera:c}),t(ic,{scroller:l,camera:c,layout:e,boxes:n,linkAt:o,current:s??a})]})}z(["off","已关闭"]);var js=e=>ve("match")%Math.max(e,1);function cc({matches:e,found:n}){let o=js(e),s=a=>ke({match:(o+a+e)%e||null});return t("div",{class:"graph-search",role:"search","aria-label":r(`Find a task
查找任务`),children:[t("input",{type:"search",name:"find","data-key":"/","aria-label":r(`Find a task
查找任务`),placeholder:r(`Find a task
查找任务`),spellcheck:!1,autocomplete:"off",value:h("find"),onInput:a=>ke({find:a.currentTarget.value,match:null}),onKeyDown:a=>a.key==="Enter"&&!a.isComposing&&n&&s(a.shiftKey?-1:1)}),t("span",{class:"clip",role:"status",children:n?t("a",{href:n.link,title:n.name,children:[A(o+1)," / ",A(e),": ",n.name]}):h("find").trim()&&r(`Matches: {count}
匹配项：{count}`,{count:e})}),n&&e>1&&t("div",{class:"choice",children:[t("button",{"aria-label":r(`Previous match
上一个匹配项`),title:r(`Previous match
上一个匹配项`),onClick:()=>s(-1),children:t(ae,{name:"left"})}),t("button",{"aria-label":r(`Next match
下一个匹配项`),title:r(`Next match
下一个匹配项`),onClick:()=>s(1),children:t(ae,{name:"right"})})]})]})}var mc=["failed","running","cancelled","upstream_failed","pending","waiting","succeeded","skipped"];function wt(e="skipped"){return mc.indexOf(mc.includes(e)?e:"running")}var dc=e=>[...e].sort((n,o)=>wt(n.state)-wt(o.state));function Bp(e){let n=dc(e)[0]?.state;return n?{state:n,detail:`${A(e.filter(o=>o.state===n).length)} / ${A(e.length)}`}:{detail:r(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}}var qp=48;function uc(e){let n=document.createElement("canvas").getContext("2d");if(!n)return[];let{fontSize:o,fontFamily:s}=getComputedStyle(document.body);return n.font=`600 ${o} ${s}`,e.map(a=>Math.ceil(n.measureText(a).width)+qp)}function pc({tasks:e,linkOf:n}){return t(D,{label:r(`Tasks
任务`),tall:!0,columns:[{title:r(`Task
任务`),text:({name:o})=>o,cell:o=>t("a",{href:n(o),children:o.name})},{title:r(`State
状态`),width:160,cell:({state:o})=>o&&t(R,{state:o})},{title:r(`Depends on
依赖`),cell:({depends_on:o=[]})=>o.slice(0,20).join(", ")+(o.length>20?", …":"")}],rows:dc(e),keyOf:({name:o})=>o,empty:r(`No task matches the search.
没有匹配的任务。`)})}function zp(e,n){return h("graph")==="table"?"table":e&&!n&&h("graph")!=="all"?"groups":"all"}function Wp({form:e,large:n}){let o=[...n?[["groups",r(`Groups
分组`)]]:[],["all",r(`All tasks
全部任务`)],["table",r(`Table
表格`)]],s=a=>W(N({graph:a,group:null,zoom:null,...a==="groups"&&{find:null}}));return t(qe,{label:r(`Graph
依赖图`),value:e,options:o,onChange:s})}function Hp({tasks:e,shape:n,linkOf:o}){let{groups:s,layout:a}=pe(()=>{let d=ec(e);return{groups:d,layout:Ns(d,uc(d.map(({label:u})=>u)))}},[n]),i=d=>d?.members.flatMap(u=>e[u]??[])??[],l=s.map(d=>{let u=i(d);return u[0]&&u.length===1?u[0]:{name:d.label,...Bp(u),group:!0}}),c=d=>{let[u,p]=i(s[d]);return u&&!p?o(u):N({group:s[d]?.name})},m=s.findIndex(({name:d})=>d===h("group"));return t(f,{children:[t($s,{layout:a,boxes:l,linkAt:c,current:m}),m>=0&&t(pc,{tasks:i(s[m]),linkOf:o},m)]})}function Vp({tasks:e,shape:n,linkOf:o,current:s,words:a,found:i}){let l=pe(()=>Ns(e,uc(e.map(({name:c})=>c))),[n]);return t($s,{layout:l,boxes:e.map(c=>An(c.name,a)?c:{...c,unmatched:!0}),linkAt:c=>o(e[c]??{name:""}),found:i&&e.indexOf(i),current:e.findIndex(({name:c})=>c===s)})}function fr(e){let{tasks:n,linkOf:o}=e,s=co(h("find")),a=n.length>Yl,i=zp(a,s.length>0),l=n.filter(({name:m})=>An(m,s)),c=i==="all"&&s.length>0?l[js(l.length)]:void 0;return t("div",{class:"graph-frame",children:[t("div",{class:"card-foot",children:[t(cc,{matches:l.length,found:c&&{name:c.name,link:o(c)}}),t("span",{class:"muted",children:r(`{n} task|{n} tasks
{n} 个任务`,{n:n.length})}),t(Wp,{form:i,large:a})]}),i==="table"&&t(pc,{tasks:l,linkOf:o}),i==="groups"&&t(Hp,{...e}),i==="all"&&t(Vp,{...e,words:s,found:c})]})}function Up({items:e,state:n,running:o,wait_driver:s}){let a=e?e.find(i=>i.wait)?.wait?.kind:n==="running"?s:void 0;if(!(o>0))return a==="job"||a==="run"||a==="wait"?"other_job":a}function Fs(e){let{name:n,depends_on:o,state:s,reason:a,shards:i,done:l,duration:c}=e,m=Up(e),d=e.items?.find(p=>p.wait)?.waiting_cause;if(m)return{name:n,depends_on:o,state:"waiting",detail:L(m),note:d&&go(d)};if(s==="skipped")return{name:n,depends_on:o,state:s,detail:a,note:a};if(e.marked_done)return{name:n,depends_on:o,state:s,detail:r(`Marked as done
标记为完成`)};let u=c&&U(Le(c));return{name:n,depends_on:o,state:s,detail:i>1?`${A(l)} / ${A(i)}`:u}}function fc({id:e,job:n}){let{namespace:o,name:s}=we(e),a=C("/v1/runs",{namespace:o,job:s,state:"running,succeeded,failed,cancelled",per_page:20}),i=x(n?a:null,{on:["run"],job:e}).data?.items??[],l=h("run")||i[0]?.id,c=x(l?fe(l,"",{brief:!0}):null,b=>({on:["run"],run:l,every:b?.state==="running"?700:void 0})),m=c.data,d=m?.tasks?.map(Fs),u=new Map(d?.map(b=>[b.name,b])),p=h("run")&&m?m.version:n?.version,y=p===m?.version?d:n?.spec?.tasks.map(({name:b,depends_on:v,driver:w})=>({...u.get(b)??{name:b,detail:w},depends_on:v}));if(!y)return t(J,{children:r(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)});let g=i.length>0&&t(f,{children:[m&&m.version!==n?.version&&t("span",{class:"muted",children:r(`States are from a run of version {version}
状态来自版本 {version} 的运行`,{version:String(m.version)})}),t(X,{id:m?.id}),t("select",{"aria-label":r(`Run
运行`),value:h("run"),onChange:b=>W(N({run:b.currentTarget.value})),children:[t("option",{value:"",children:r(`Latest run
最近一次运行`)}),i.map(b=>t("option",{value:b.id,children:[It(O(Mt(b)),Z(e))," · ",L(uo(b))]},b.id))]})]});return t(P,{title:r(`Tasks
任务`),actions:g,children:[t(ie,{of:c}),t(fr,{tasks:y,shape:`${p??0} ${y.length}`,linkOf:b=>m&&u.has(b.name)?Ce(m.id,{task:b.name}):Fe(e,"source")})]})}function Gp({id:e,block:n}){let o={expr:n.cron,tz:n.timezone},[s,a]=e.split("/"),i=C("/v1/cron",{...o,namespace:s,job:a,n:1,lang:se.value}),l=x(n.cron?i:null).data?.words,c=u=>u&&t(S,{at:u,job:e}),m=n.blackout?.map(({cron:u,duration:p,from:y,to:g},b)=>t("div",{children:u?r(`{cron} for {duration}
{cron}，持续{duration}`,{cron:u,duration:bt(p)}):[c(y)," – ",c(g)]},b)),d=n.cron&&t(f,{children:[l," ",t("a",{class:"mono",href:C("/ui/cron",o),children:n.cron})]});return t(ne,{rows:[[r(`Cron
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
禁止时段`),m]]})}function Qp({id:e,shift:n}){let{kind:o,from:s,to:a,affected:i,times:l,timezone:c}=n,m={from:s,to:a,zone:jr(c),date:Et(De(Date.parse(n.at),c).slice(0,10),{month:"long",day:"numeric"})},d=o==="gap"?l.length>0?r(`The clock change skips a scheduled time. The job runs right after the change:
作业的计划时间落在被跳过的时段内，将在其后立即运行：`):r(`The clock change skips a scheduled time, and the job does not run for it.
作业的计划时间落在被跳过的时段内，不会运行。`):r(`A scheduled time occurs twice. The job runs at:
作业的计划时间会出现两次，实际运行于：`);return t("li",{"data-shift":o,children:[t(R,{state:i?"late":"none",children:L(o)}),t("div",{children:[o==="gap"?r(`On {date} the clocks of {zone} go forward from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨快到 {to}。`,m):r(`On {date} the clocks of {zone} go back from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨回到 {to}。`,m)," ",i?d:r(`No scheduled time is affected.
不影响此作业。`)," ",t("span",{class:"spaced",children:l.map(u=>t(S,{at:u,job:e},u))})]})]})}function gc(e){let n=a=>e.reduce((i,l)=>i+(l[a]??0),0),[o,s]=[n("excluded"),n("blackout")-n("excluded")];return[r(`due {n} time|due {n} times
计划 {n} 次`,{n:n("count")}),s>0?r(`{n} in a blackout
{n} 次在禁止时段内`,{n:s}):"",o>0?r(`{n} excluded by the calendar
{n} 次被日历排除`,{n:o}):""].filter(Boolean)}var bc=e=>[Et(e.date,{dateStyle:"full"}),...gc([e])].join(" · "),hc={ArrowLeft:-1,ArrowRight:1,ArrowUp:-7,ArrowDown:7};function Zp({calendar:{days:e,changes:n},chosen:o,today:s}){let a=Math.max(...e.map(d=>d.count)),i=Array.from({length:12},(d,u)=>e.filter(({date:p})=>Number(p.slice(5,7))===u+1)),l=Array.from({length:7},(d,u)=>Et(`2024-01-0${u+1}`,{weekday:"narrow"})),c=d=>{let u=o&&d.key in hc?e[e.indexOf(o)+(hc[d.key]??0)]:void 0;u&&(d.preventDefault(),ke({day:u.date}),d.currentTarget.querySelector(`[value="${u.date}"]`)?.focus())},m=(d,u)=>{let p=n.find(({date:b})=>b===d.date),y=[d.count-d.blackout>a/2?"due most":d.count>d.blackout&&"due",d.blackout>0&&"hatched",p&&"shift"],g=bc(d)+(p?` · ${L(p.kind)}`:"");return t("button",{value:d.date,class:y.filter(Boolean).join(" "),style:u===0?{gridColumnStart:new Date(d.date).getUTCDay()||7}:void 0,title:g,"aria-label":g,"aria-pressed":d===o,"aria-current":d.date===s?"date":void 0,tabIndex:d===o?0:-1,onClick:()=>ke({day:d.date}),children:u+1},d.date)};return t("div",{class:"year",onKeyDown:c,children:i.map((d,u)=>t("div",{class:"month",children:[t("h3",{children:d[0]&&Et(d[0].date,{month:"long"})}),l.map((p,y)=>t("small",{"aria-hidden":!0,children:p},y)),d.map(m)]},u))})}function Kp({id:e,day:n}){let o=n.times??[];return t("div",{class:"day","aria-live":"polite",children:[t("strong",{children:bc(n)}),t("span",{class:"spaced",children:[o.map(({time:s,blackout:a,excluded:i})=>t("span",{class:a?"tag hatched":"tag",children:[t(S,{at:s,job:e})," ",a&&L(i?"calendar":"blackout")]},s)),n.count>o.length&&r(`and {n} more
另有 {n} 项`,{n:n.count-o.length})]})]})}function Xp({id:e}){let n=De(to.value,Z(e)).slice(0,10),o=ve("year")||Number(n.slice(0,4)),s=Ca.value==="job"?null:Z(),a=x(G(e,"/calendar",{year:o,tz:s}),{on:["job"],job:e,every:36e5}),i=(d,u)=>t("a",{class:"button icon-button",href:N({year:o+d,day:null}),"aria-label":u,title:u,children:t(ae,{name:d<0?"left":"right"})}),l=a.data?.days??[],c=l.find(({date:d})=>d===h("day"))??l.find(({date:d})=>d===n)??l[0],m=t(f,{children:[t("span",{class:"muted",children:[gc(l).join(" · ")," · ",r(`dates in {zone}
按 {zone} 日期`,{zone:jr(a.data?.timezone??"")})]}),i(-1,r(`Previous year
上一年`)),i(1,r(`Next year
下一年`))]});return t(P,{title:o,actions:m,children:t(q,{of:a,children:d=>t(f,{children:[c&&t(Kp,{id:e,day:c}),t(Zp,{calendar:d,chosen:c,today:n}),t("ul",{class:"legend card-foot","aria-label":r(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch day-due"})," ",L("due")]}),t("li",{children:[t("span",{class:"swatch hatched"})," ",l.some(u=>u.excluded)?r(`excluded by the calendar, or in a blackout
被日历排除，或在禁止时段内`):L("blackout")]}),t("li",{children:[t("span",{class:"swatch shift"})," ",r(`clock change
时钟调整`)]}),t("li",{children:r(`Past days are calculated from the current version. The ledger shows the actual outcomes.
过去的日期按当前版本推算，实际结果请见台账。`)})]}),t("ul",{class:"list shifts",children:d.changes.map(u=>t(Qp,{id:e,shift:u},`${u.at} ${u.timezone}`))}),d.notes?.map(u=>t(k,{tone:"info",children:u},u))]})})})}function yc({id:e,job:n}){let o=n?.spec?.schedules??[];return n?o.length===0?t(J,{children:r(`The job has no schedule. It is started manually, by a trigger, or after another job.
没有计划：由手动、触发器或上游作业启动。`)}):t(f,{children:[o.map((s,a)=>t("div",{class:"card padded",children:t(Gp,{id:e,block:s})},a)),t(Xp,{id:e})]}):t(J,{children:r(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)})}function wc({id:e}){let n=h("form")==="json"?"json":"hcl",o=x(G(e,"/source",{version:ve("version")||null,form:n}),{on:["job"],job:e}),s=o.data,a=[["hcl",r(`Original source
应用时的原文`)],["json",r(`Effective settings
实际生效`)]];return t(P,{title:s?[r(`Version {version}
版本 {version}`,{version:String(s.version)}),s.file].filter(Boolean).join(" · "):r(`Source
源码`),actions:t(qe,{label:r(`Source
源码`),value:n,options:a,onChange:i=>W(N({form:i}))}),class:"source",children:t(q,{of:o,children:({text:i,verified:l})=>t(f,{children:[!l&&t(k,{tone:"info",children:r(`This source uses variables, so it cannot be compared with the job's effective settings.
此配置块使用了变量，无法与实际生效的内容核对。`)}),t(un,{label:r(`Source
源码`),text:i})]})})})}var $e=(e="")=>Le(e)||0,vt=({of:e})=>e?t(f,{children:U($e(e))}):t(Te,{});function Jn({of:e}){if(!e?.before)return t(Te,{});let n=Math.round(($e(e.usual)/$e(e.before)-1)*100),o=`${n<0?"−":"+"}${Math.abs(n)}%`;return e.slowdown?t(R,{state:"slow",children:[r(`{duration} slower
变慢 {duration}`,{duration:U($e(e.slowdown))})," ",t("span",{class:"trend-share",children:["(",o,")"]})]}):t("span",{class:"muted",children:o})}function hr(){return t("small",{class:"muted",children:r(`The last successes of the period are compared with the first. A task is slower if it consistently takes 25% and one second more.
比较该时段内最后几次与最初几次成功的耗时。耗时持续增加至少 25% 且至少一秒的任务视为变慢。`)})}var Bn=["succeeded","failed","cancelled"],Wt=({from:e,to:n},o)=>(o-O(e))/(O(n)-O(e))*100;function Es(e,n){let[o,s,a]=[O(n.from),O(n.to),Yt(e.timezone)];return s-o<=xa?`${Dt(o,a)} ${De(o,a).slice(11,16)}`:s-o<2*Ta?Dt(o,a):`${Dt(o,a)} – ${Dt(s-1,a)}`}function gr({job:e},{from:n,to:o}){return C("/ui/runs",{job:e.name,ns:e.namespace,from:n,to:o,state:Bn.join(",")})}var Ds=(e,n)=>e.days.find(({from:o})=>o===n.from)?.runs??0;function Is(e,n){let{median:o,longest:s}=n;return[Es(e,n),r(`{n} run|{n} runs
{n} 次运行`,{n:Ds(e,n)}),...Bn.map(a=>n[a]>0&&`${A(n[a])} ${L(a)}`),o&&r(`median {duration}
中位数 {duration}`,{duration:U($e(o))}),s&&r(`longest {duration}
最长 {duration}`,{duration:U($e(s))})].filter(Boolean).join(" · ")}function vc(e){let n=o=>Math.max(0,...e.map(s=>$e(s[o])));return Math.min(n("longest"),2*n("median")||1/0)||1}function Yp(e,{from:n,to:o}){let s=Wt(e,O(n));return{left:`${s}%`,width:`${Wt(e,O(o))-s}%`}}var kc=(e,n)=>`${Math.min($e(e)/n,1)*100}%`;function ef({period:e,ceiling:n}){return t(f,{children:[t("span",{class:"trend-durations",children:[e.longest&&t("span",{class:"trend-longest",style:{height:kc(e.longest,n)}}),e.median&&t("span",{class:"trend-median",style:{height:kc(e.median,n)}})]}),t("span",{class:"trend-results",children:Bn.map(o=>e[o]>0&&t("span",{class:Ie(o).tone,style:{flexGrow:e[o]}},o))})]})}function tf({trend:e}){let n=Yt(e.timezone),o=Ya(O(e.from),O(e.to),n,innerWidth<760?3:9);return t("div",{class:"trend-times","aria-hidden":!0,children:o.filter(({time:s})=>Wt(e,s)<90).map(({time:s,unit:a})=>t("span",{style:{left:`${Wt(e,s)}%`},children:a==="minute"?De(s,n).slice(11,16):Dt(s,n)},s))})}function nf(){return t("ul",{class:"legend","aria-label":r(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch trend-median"})," ",r(`Median of successes
成功耗时中位数`)]}),t("li",{children:[t("span",{class:"swatch trend-longest"})," ",r(`Longest
最长耗时`)]}),Bn.map(e=>t("li",{children:[t("span",{class:`swatch trend-result ${Ie(e).tone}`})," ",L(e)]},e))]})}function Ms({trend:e,periods:n,label:o}){let[s,a]=_(),i=n.find(({from:m})=>m===s)??n.at(-1),l=vc(n),c=m=>{let d=[...m.currentTarget.querySelectorAll("a")],u=d.findIndex(g=>g===m.target),y={ArrowLeft:u-1,ArrowRight:u+1,Home:0,End:d.length-1}[m.key];y===void 0||m.altKey||(m.preventDefault(),d[y]?.focus())};return t("div",{class:"trend-chart",children:[t("div",{class:"trend-scale","aria-hidden":!0,children:[t("span",{children:U(l)}),t("span",{children:U(l/2)}),t("span",{children:"0"})]}),t("div",{class:"trend-plot",role:"group","aria-label":o,onKeyDown:c,children:n.map(m=>t("a",{href:gr(e,m),style:Yp(e,m),"aria-label":Is(e,m),tabIndex:m===i?0:-1,onFocus:()=>a(m.from),onPointerEnter:()=>a(m.from),children:t(ef,{period:m,ceiling:l})},m.from))}),t(tf,{trend:e}),t("div",{class:"trend-foot",children:[t("span",{class:"trend-readout",children:i&&Is(e,i)}),t(nf,{})]})]})}function xc({trend:e,periods:n}){let o=Math.max(1,...n.map(({median:a})=>$e(a))),s=(a,i,l)=>{let c=Wt(e,O(a.from));return`M${c} ${i}v${-l}h${(Wt(e,O(a.to))-c)*.8}v${l}z`};return t("svg",{class:"trend-small",viewBox:"0 0 100 24",preserveAspectRatio:"none","aria-hidden":"true",children:[t("path",{d:n.map(a=>s(a,20,$e(a.median)/o*20)).join("")}),t("path",{class:"bad",d:n.map(a=>a.failed>0?s(a,24,3):"").join("")})]})}function Tc({trend:e,periods:n,label:o}){let s=[{title:r(`Period
时间范围`),width:220,cell:a=>Es(e,a)},{title:r(`Runs
运行`),cell:a=>t("a",{href:gr(e,a),children:A(Ds(e,a))})},{title:r(`Median of successes
成功耗时中位数`),cell:({median:a})=>t(vt,{of:a})},{title:r(`Longest
最长耗时`),show:"minor",cell:({longest:a})=>t(vt,{of:a})},{title:r(`Successes
成功次数`),show:"minor",cell:({succeeded:a})=>A(a)},{title:r(`Failures
失败`),cell:({failed:a})=>A(a)},{title:r(`Cancellations
取消次数`),show:"minor",cell:({cancelled:a})=>A(a)}];return t(D,{label:o,columns:s,rows:n.toReversed(),keyOf:({from:a})=>a??"",empty:""})}z(["1 year","1 年"],["24 hours","24 小时"],["30 days","30 天"],["7 days","7 天"],["90 days","90 天"]);var _c={name:"30d",title:"30 days",step:"day"},Cc=[{name:"1d",title:"24 hours",step:"hour"},{name:"7d",title:"7 days",step:"day"},_c,{name:"90d",title:"90 days",step:"day"},{name:"365d",title:"1 year",step:"week"}],Sc=()=>Cc.find(({name:e})=>e===h("range"))??_c;function br(e){let{name:n,step:o}=Sc();return{from:`-${n}`,step:o,tz:e}}function yr(){return t(qe,{label:r(`Period
时间范围`),value:Sc().name,options:Cc.map(({name:e,title:n})=>[e,r(n)]),onChange:e=>W(N({range:e,row:null}))})}function Rc(e,n,o){let s=G(e,"/trend",{...br(Z(e)),task:o});return x(n?s:null,{on:["run"],job:e,every:5*ro})}function of({id:e,trend:n}){let o=h("task"),s=!!o&&!!n.more_tasks&&!n.tasks.some(({name:u})=>u===o),a=Rc(e,s,o).data,i=s&&a||n,l=o?i.tasks.find(({name:u})=>u===o):i,c=o?r(`Task {task}
任务 {task}`,{task:o}):r(`Whole job
整个作业`),m=h("view")==="table"?Tc:Ms,d=t(f,{children:[o&&t("a",{href:N({task:null}),children:r(`Show the whole job
显示整个作业`)}),l?.change&&t("span",{class:"muted",children:r(`Usually takes {duration}
通常耗时 {duration}`,{duration:U($e(l.change.usual))})}),l?.change?.slowdown&&t(Jn,{of:l.change}),t(qe,{label:r(`Show as
显示方式`),value:m===Ms?"":"table",options:[["",r(`Chart
图表`)],["table",r(`Table
表格`)]],onChange:u=>W(N({view:u}))})]});return t(P,{title:c,actions:d,class:"trend",children:l?.days.length?t(m,{trend:i,periods:l.days,label:r(`Durations and results
耗时与结果`)}):t(J,{children:o?r(`This task has not run in this period.
该任务在此时段内没有运行。`):r(`No run has ended in this period.
此时段内没有已结束的运行。`)})})}function rf({trend:e}){let n=(a,i,l)=>$e(l.change?.[a])-$e(i.change?.[a]),o=e.tasks.toSorted((a,i)=>n("slowdown",a,i)||n("usual",a,i)),s=[{title:r(`Task
任务`),cell:({name:a})=>t("a",{href:N({task:a}),title:a,children:a})},{title:r(`Difference
变化`),width:230,sorted:"descending",cell:({change:a})=>t(Jn,{of:a})},{title:r(`Trend
趋势`),share:22,cell:({days:a})=>t(xc,{trend:e,periods:a})},{title:r(`At first
最初耗时`),width:100,show:"minor",cell:({change:a})=>t(vt,{of:a?.before})},{title:r(`Usually
通常耗时`),width:100,cell:({change:a})=>t(vt,{of:a?.usual})},{title:r(`Failures
失败`),width:90,show:"minor",cell:({days:a})=>A(a.reduce((i,{failed:l})=>i+l,0))}];return t(P,{title:r(`Tasks
任务`),actions:t(hr,{}),class:"trend-tasks",children:[t(D,{label:r(`Tasks
任务`),columns:s,rows:o,keyOf:({name:a})=>a,isCurrent:({name:a})=>a===h("task"),empty:""}),e.more_tasks&&t(k,{tone:"info",children:r(`Only {n} of the tasks are listed. Slower tasks are listed first.
仅列出 {n} 个任务，变慢的任务排在最前。`,{n:o.length})})]})}function Pc({id:e}){let n=Rc(e,!0);return t(f,{children:[t("div",{class:"filters",children:t(yr,{})}),t(ge,{of:n.data}),t(q,{of:n,children:o=>t(f,{children:[t(of,{id:e,trend:o}),o.tasks.length>0&&t(rf,{trend:o})]})})]})}function Ac(e){let n=[],[o,s]=[0,0],a=-1;for(let i of e.split(`
`)){let l=/^@@ -(\d+)(?:,\d+)? \+(\d+)/.exec(i),c=i.slice(1).replace(/\r$/,"");if(l)a>=0&&n.push({changed:!1}),[o,s,a]=[Number(l[1]),Number(l[2]),n.length];else{if(a<0)continue;i.startsWith("-")?n.push({left:{line:o++,text:c},changed:!0}):i.startsWith("+")?(n[a++]??={changed:!0}).right={line:s++,text:c}:i.startsWith(" ")&&(a=n.push({left:{line:o++,text:c},right:{line:s++,text:c},changed:!1}))}}return n}var Js=2e3;function Lc({side:e,change:n}){return t(f,{children:[t("td",{class:"number",children:e?.line}),t("td",{class:e?n:"absent",children:e?.text})]})}function sf({diff:e}){let n=Ac(e.unified);if(n.length+e.changes.length===0)return t(J,{children:r(`These versions are identical.
两个版本相同。`)});let o=({version:s})=>t(f,{children:[t("td",{class:"number"}),t("th",{scope:"col",children:r(`Version {version}
版本 {version}`,{version:String(s)})})]});return t(f,{children:[t("table",{class:"diff","aria-label":r(`Source
源码`),children:[t("thead",{children:t("tr",{children:[o(e.from),o(e.to)]})}),t("tbody",{children:n.slice(0,Js).map(({left:s,right:a,changed:i},l)=>t("tr",{children:[t(Lc,{side:s,change:i?"removed":""}),t(Lc,{side:a,change:i?"added":""})]},l))})]}),n.length>Js&&t(J,{children:r(`and {n} more
另有 {n} 项`,{n:n.length-Js})}),!e.verified&&t(k,{tone:"info",children:r(`The source of a version uses variables, so it cannot be compared with the job's effective settings. The attributes below are the effective settings.
配置块使用了变量，无法与实际生效的内容核对。下列属性为实际生效的内容。`)}),t(io,{changes:e.changes})]})}function af({id:e,version:n,current:o}){let s=G(e,"/diff",{from:o,to:n}),a=x(s);return a.data&&a.of===s?t(F,{action:Na(e,n,a.data.changes)}):null}function lf({id:e,versions:n,deleted:o}){let[s=0]=n,a=ve("to")||s,i=ve("from")||(n.find(d=>d<a)??a),l=x(G(e,"/diff",{from:i,to:a})),c=(d,u,p)=>t("select",{name:d,"aria-label":u,value:p,onChange:y=>W(N({from:i,to:a,[d]:y.currentTarget.value})),children:n.map(y=>t("option",{value:y,children:r(`Version {version}
版本 {version}`,{version:String(y)})},y))}),m=t(f,{children:[c("from",r(`From
从`),i),"→",c("to",r(`To
到`),a),[...new Set([i,a])].filter(d=>o||d!==s).map(d=>t(af,{id:e,version:d,current:s},d))]});return t(P,{title:r(`Changes
变更`),actions:m,children:n.length===1?t(J,{children:r(`This job has only one version.
目前只有一个版本。`)}):t(q,{of:l,children:d=>t(sf,{diff:d})})})}function cf({summary:e,rollback_of:n}){return[n&&r(`rollback to version {version}
回滚到版本 {version}`,{version:String(n)}),e].filter(Boolean).join(": ")}var mf=e=>[{title:r(`Version
版本`),width:160,cell:({version:n,deleted_at:o,deleted_by:s})=>t("span",{class:"spaced",children:[t("a",{href:N({to:n,from:null}),children:r(`Version {version}
版本 {version}`,{version:String(n)})}),o&&t("span",{title:Ae(s),children:t(R,{state:"deleted"})})]})},{title:r(`Applied
应用时间`),width:be,cell:n=>t(S,{at:n.created_at,job:e})},{title:r(`By
操作者`),cell:({by:n})=>n&&t(Kr,{of:n})},{title:r(`What changed
变更内容`),cell:n=>t(E,{text:cf(n),job:e})},{title:r(`File
文件`),show:"minor",width:170,cell:({version:n,file:o})=>t("a",{href:Fe(e,"source",{version:n}),title:o,children:o??r(`Source
源码`)})},{title:r(`Commit
提交`),show:"minor",width:160,cell:({commit:n})=>n&&t(E,{text:Gr(n)})}];function Nc({id:e,job:n}){let o=x(G(e,"/versions"),{on:["job"],job:e});return t(q,{of:o,children:({items:s})=>t(f,{children:[t(ge,{of:o.data}),t(D,{label:r(`Versions
版本`),columns:mf(e),rows:s,keyOf:({version:a})=>String(a),isCurrent:({version:a})=>a===(ve("to")||s[0]?.version),empty:""}),t(lf,{id:e,versions:s.map(({version:a})=>a),deleted:!n})]})})}z(["Backfills","回填"],["Graph","依赖图"],["History","历史"],["Logs","日志"],["Schedule","计划"],["Source","源码"],["Trends","趋势"],["Versions","版本"]);var Oc=[{name:"history",title:"History",View:Kl},{name:"trends",title:"Trends",View:Pc},{name:"graph",title:"Graph",View:fc},{name:"logs",title:"Logs",View:Dl},{name:"schedule",title:"Schedule",View:yc},{name:"backfills",title:"Backfills",View:Vl},{name:"versions",title:"Versions",View:Nc},{name:"source",title:"Source",View:wc}];function df({id:e,job:n}){let o=l=>l&&t("span",{class:"spaced",children:l.map(c=>t(on,{id:c.includes("/")?c:`${n.namespace}/${c}`},c))}),s=!n.paused&&!n.shadow&&n.next&&t(f,{children:[t(S,{at:n.next,job:e})," · ",t(nn,{at:n.next,job:e})]}),a=n.spec?.tasks.flatMap(({name:l,shards:c})=>typeof c?.max_failures=="number"?`${l}: ${c.max_failures}`:[]),i=n.paused&&t(f,{children:[t(S,{at:n.paused_at,job:e})," ",Ae(n.pause?.by)]});return t(ne,{rows:[[r(`Schedule
计划`),(n.schedules.length>0||!(n.after??n.triggers))&&t(Ga,{job:{...n,after:[],triggers:[]}})],[r(`Triggers
触发器`),n.triggers?.map(Ua).join(" · ")],[r(`Overlap applies per
重叠策略的分组参数`),n.spec?.overlap_by?.join(", ")],[r(`Limit of failed shards
失败分片上限`),a?.slice(0,10).join(", ")],[r(`Next
下次触发`),s],[n.next_delayed?.trigger==="repeat"?r(`Next repeat
下次循环`):r(`Delayed run
延迟运行`),n.next_delayed&&t("a",{href:Ce(n.next_delayed.id),children:t(S,{at:n.next_delayed.not_before,job:e})})],[r(`Paused
暂停于`),i],[r(`Paused until
暂停至`),n.resumes_at&&t(S,{at:n.resumes_at,job:e})],[r(`Pause reason
暂停原因`),n.pause?.reason],[r(`Shadow mode
影子模式`),n.shadow&&r(`Scheduled times are recorded, but no run starts.
只记录计划时间，不启动运行。`)],[r(`Last success
上次成功`),t(S,{at:n.stats?.last_success_at,job:e})],[r(`Version
版本`),n.version],[pf(n.after_when),o(n.after)],[r(`Time zone
时区`),n.after&&n.schedules.length===0&&(n.spec?.timezone??r(`Inherited from the upstream run
继承自上游运行`))],[r(`Followed by
下游作业`),o(n.followed_by)],[r(`Shared with namespaces
共享给命名空间`),n.spec?.shared_with?.join(", ")],..._l(n),[r(`Labels
标签`),n.labels&&t(ct,{of:n.labels,to:l=>C("/ui/jobs",{label:l})})]]})}function uf({id:e,tab:n}){let o=x(G(e,"",{lang:se.value}),{on:["job","run","fire"],job:e}),s=x(o.error?.status===404?G(e,"/versions"):null).data,a=Oc.find(({name:p})=>p===n);if(!a)return t(Sa,{});let i=o.data,l=i?[i]:[],{namespace:c,name:m}=we(e),d=i&&t(f,{children:[t(F,{primary:!0,action:mo(l),shortcut:"r"}),t(F,{action:i.paused?Aa(l):Pa(l)}),t(F,{action:La(l)}),t(F,{action:xo({namespace:c,job:m},i.silence)}),!ye({to:"apply",namespace:c})&&t("a",{class:"button",href:C("/ui/edit",{job:e}),children:[t(ae,{name:"edit"}),r(`Edit
编辑`)]}),t(F,{action:Oa(l)})]}),u=i?t(wo,{job:i}):s&&t(R,{state:"deleted"});return t(j,{title:`${V(e)} · ${r(a.title)}`,heading:t(Pe,{id:e}),aside:u,actions:d,zone:Z(e),children:[!s&&t(ie,{of:o}),s&&t(k,{tone:"warn",children:[r(`This job has been deleted. Only its history is kept.
此作业已删除，仅保留其历史记录。`)," ",!ye({to:"apply",namespace:c})&&t("a",{href:Fe(e,"versions"),children:r(`Restore a version
恢复某个版本`)})]}),i?.description&&t("p",{class:"description",children:i.description}),i&&t(df,{id:e,job:i}),i&&t(gl,{job:i}),i??s?t(f,{children:[t("nav",{class:"tabs","aria-label":r(`Views of the job
作业视图`),children:[Oc.map(p=>t("a",{href:Fe(e,p.name),"aria-current":p===a?"page":void 0,children:r(p.title)},p.name)),t("a",{class:"away",href:C("/ui/timeline",{ns:c,job:m}),children:r(`Timeline
时间线`)}),t("a",{href:ga(e),children:r(`Ledger
台账`)})]}),t(a.View,{id:e,job:i})]}):!o.error&&t(xe,{})]})}function pf(e){return e==="any"?r(`Runs after any of
上游作业（任一）`):e==="same_day"?r(`Runs for each day after
上游作业（同一天）`):r(`Runs after
上游作业`)}function ff(e){let n=typeof e=="string"&&/^(\s*[=+\-@＝＋－＠]|[\t\r\n])/.test(e)?`'${e}`:String(e??"");return/[",;\t\r\n]/.test(n)?`"${n.replaceAll('"','""')}"`:n}function $c(e){return`\uFEFF${e.map(n=>`${n.map(ff).join()}\r
`).join("")}`}var hf=1e5;async function gf(e,{name:n,header:o,rowOf:s}){let{items:a,next_page_token:i,incomplete:l}=await Qa(e,hf),c=a.map(s),m=document.createElement("a");m.href=URL.createObjectURL(new Blob([$c([o,...c])],{type:"text/csv"})),m.download=i?`${n}-newest-${c.length}.csv`:`${n}.csv`,m.click(),URL.revokeObjectURL(m.href),i&&Ke(r(`The file contains the newest {n} rows. Choose a shorter period to export the others.
文件包含最新的 {n} 行。其余请缩短时间范围后导出。`,{n:c.length})),l&&Ke(Xa(l))}function wr({address:e,format:n}){let[o,s]=_(!1);return t("button",{onClick:()=>{o||(s(!0),gf(e,n).catch(i=>Ke(Q(i).message)).finally(()=>s(!1)))},"aria-disabled":o,children:[t(ae,{name:"download"}),o?r(`Loading…
加载中…`):"CSV"]})}var vr=e=>ir(T(e),e.scheduled_at);function bf({outcome:e,result:n,scheduled_at:o,started_at:s}){return!e&&O(o)>he()?"committed":n??(e==="ran"&&s?"running":e)}function yf({fire:e}){let n=e.result==="succeeded"&&e.no_work;return t("span",{class:"spaced",children:[t(fo,{state:n?"skipped":bf(e),reason:n?"no_work":e.reason}),e.count!==void 0&&e.count>1&&t("a",{href:N({open:vr(e)}),children:["×",A(e.count)]}),t(Cs,{fire:e})]})}var wf=()=>[{title:r(`Due
计划时间`),width:an(),cell:e=>t("a",{href:N({open:vr(e)}),children:t(S,{at:e.scheduled_at,job:T(e)})})},ho(),{title:r(`Outcome
结果`),width:290,cell:e=>t(yf,{fire:e})},{title:r(`Cause
原因`),least:200,cell:e=>t(Ct,{of:e,job:T(e)})},{title:r(`Duration
耗时`),width:90,show:"wide",cell:e=>t(Ye,{run:e})},{title:r(`Run
运行`),width:134,show:"minor",cell:e=>t(X,{id:e.run_id??e.healed_by})}],jc=["scheduled_at","until","count","namespace","job","version","outcome","reason","result","started_at","ended_at","run_id","no_work","healed","healed_by","heal_result","undone"],vf={name:"ledger",header:[...jc,"cause"],rowOf:e=>[...jc.map(n=>({count:1,...e})[n]),(e.failure??e.cause)?.text]},kf=["succeeded","failed","skipped","cancelled","ran","undecided"],xf=[...sr,"lost"];function Tf(){let{job:e,q:n,label:o}=Be();return[Ln(),e,n&&`*${n}*`,...o].filter(Boolean).join(" ")||r(`All jobs
所有作业`)}function _f(){let[e,n]=[h("outcome"),h("reason")];if(!(e&&e!=="skipped"))return n?sr.includes(n)?n:void 0:e?"":"undone"}function Cf({selection:e,rows:n}){let o=_f();if(o!==void 0){let[s,a]=[Ze(h("from"),he()),Ze(h("to"),he())];return t(F,{action:ar(Be(),Tf(),Z(),{from:s,to:a,times:o})})}return!e.offered||!In(n).some(({targets:s})=>s.length>0)?null:t("button",{onClick:e.selectAll,children:r(`Select all to make up
全选以补跑`)})}function Sf(){let e={...Be(),...Object.fromEntries(["outcome","reason","from","to"].map(a=>[a,h(a)]))},n=de("/v1/fires",e,{on:["fire","run"]}),o=Jt(n,n.address,vr),s=t(f,{children:[t($t,{selection:o,actions:In(o.rows)}),o.rows.length===0&&t(Cf,{selection:o,rows:n.rows??[]}),t(wr,{address:n.address,format:vf})]});return t(j,{title:r(`Ledger
台账`),fill:!0,actions:s,children:[t(me,{children:[t(mt,{}),t(Je,{name:"outcome",label:r(`Outcome
结果`),all:r(`Any outcome
所有结果`),words:kf}),t(Je,{name:"reason",label:r(`Reason
原因`),all:r(`Any reason
所有原因`),words:xf}),t(pn,{})]}),t(cn,{list:n,label:r(`Ledger
台账`),columns:wf(),keyOf:vr,selection:o,empty:r(`No due time matches the filter.
没有符合条件的记录。`)}),t(lr,{})]})}var Bs=5,qs=({names:e=[],labels:n})=>[e.join(", "),Pn(n).join(", ")].filter(Boolean).join(" · ");function Ec({request:e}){return t(ne,{rows:[[r(`Requested by
请求人`),e.requested_by?.map(Ae).join(", ")],[r(`Parameters
参数`),e.params&&Pn(e.params).map(n=>t("div",{children:t("code",{class:"command-line",children:n})},n))],[r(`Chosen nodes
所选节点`),e.nodes&&qs(e.nodes)],[r(`Approvers
审批人`),e.approvers?.join(", ")],[r(`Second person
双人复核`),e.exclude_starter&&r(`Whoever requested the run cannot approve it.
请求此运行的人不能批准它。`)]]})}function Fc(e,n,o,s){let a=s?!n.may_not_approve:n.may_reject,i=fe(e.id,`/tasks/${encodeURIComponent(o.task)}/${s?"approve":"reject"}`);return{verb:s?r(`Approve
批准`):r(`Reject
拒绝`),icon:s?"check":"cross",dangerous:!s,body:t(f,{children:[o.wait?.message&&t("p",{children:o.wait.message}),n.request&&t(Ec,{request:n.request}),t(B,{label:r(`Comment
备注`),name:"comment",maxLength:300})]}),targets:a?[{name:o.task,requires:{to:"operate",granted:!0},perform:l=>M("POST",i,{comment:I(l,"comment"),attempt:o.attempt.number})}]:[]}}var zs=e=>e.items?.find(n=>n.wait);function kr({run:e}){let n=s=>s.wait?.kind==="approval",o=(e.tasks??[]).flatMap(s=>{let a=zs(s);return a?[{task:s,shard:a}]:[]}).sort((s,a)=>Number(n(a.shard))-Number(n(s.shard)));return o.length===0?null:t(k,{tone:"info",children:[o.slice(0,Bs).map(({task:s,shard:a})=>t("div",{class:"wait",children:[t("p",{class:"spaced",children:[t("strong",{children:a.task}),t(E,{cause:a.waiting_cause&&{...a.waiting_cause,task:void 0},text:a.waiting,job:T(e)}),se.value==="zh"&&a.wait?.message&&t("q",{children:a.wait.message}),a.wait?.run_id&&t(X,{id:a.wait.run_id}),s.request&&t(f,{children:[t(F,{primary:!0,action:Fc(e,s,a,!0)}),t(F,{action:Fc(e,s,a,!1)})]})]}),s.request&&t(Ec,{request:s.request}),s.may_not_approve&&t("p",{children:r(`You cannot approve this: {why}
你不能批准：{why}`,{why:s.may_not_approve})})]},a.task)),o.length>Bs&&r(`and {n} more
另有 {n} 项`,{n:o.length-Bs})]})}z(["manual","手动"]);function Ws({run:e}){return e.delayed_until?t(R,{state:"delayed"}):t(R,{state:e.state==="pending"&&O(e.scheduled_at)>he()?"committed":uo(e)})}function Rf({run:e}){return t(f,{children:[e.side&&t(f,{children:[t("span",{class:"tag",title:Hs(),children:r(`side run
旁路运行`)})," "]}),e.idle?L("no_work"):(!e.side||(e.failure??e.cause??e.reason))&&t(Ct,{of:e,job:T(e)})]})}var Hs=()=>r(`This is a side run, because it was given other parameters or nodes. Its success starts no follower, satisfies no wait, and ends no other failure.
此运行使用了其他参数或节点，因此是旁路运行。它的成功不会启动后续作业，不满足任何等待，也不会结束其他失败。`),xn=()=>[{title:r(`Run
运行`),width:134,show:"minor",cell:e=>t(X,{id:e.id})},ho(),{title:r(`State
状态`),width:116,cell:e=>t(Ws,{run:e})},{title:r(`Due
计划时间`),width:an(),cell:e=>t("a",{class:"quiet",href:Ce(e.id),tabIndex:-1,children:t(S,{at:Mt(e),job:T(e)})})},{title:r(`Duration
耗时`),width:80,show:"minor",cell:e=>t(Ye,{run:e})},{title:r(`Started by
发起者`),width:110,show:"minor",cell:e=>t("span",{title:`${Nn(e)}
${r(`Trigger
触发方式`)}: ${L(e.trigger)}`,children:Nn(e)})},{title:r(`Nodes
节点`),width:120,show:"wide",cell:e=>t(_t,{names:e.nodes})},{title:r(`Cause
原因`),least:220,cell:e=>t(Rf,{run:e})}],Pf=()=>xn().filter(({title:e})=>e!==r(`State
状态`)).map(e=>e.title===r(`Cause
原因`)?{...e,least:300}:e),Dc={run:e=>e.id,namespace:e=>e.namespace,job:e=>e.job,version:e=>e.version,state:e=>e.state,trigger:e=>e.trigger,started_by:e=>e.started_by,approved_by:e=>e.approved_by?.join(", "),due_at:Mt,started_at:e=>e.started_at,ended_at:e=>e.ended_at,seconds:e=>e.started_at&&e.ended_at&&rn(e,0)/1e3,retries:e=>e.retries??0,nodes:e=>e.nodes?.join(" "),params:e=>e.params&&JSON.stringify(e.params),reason:e=>(e.failure??e.cause)?.text??e.reason,error_line:e=>e.error_line},Af={name:"runs",header:Object.keys(Dc),rowOf:e=>Object.values(Dc).map(n=>n(e))},Lf=["state","trigger","node","from","to","by","failure_group"];function Nf(){let e={...Be(),...Object.fromEntries(Lf.map(s=>[s,h(s)])),...h("state")==="failed"&&{state:"",failure_group:h("failure_group")||"any"}},n=de("/v1/runs",e,{on:["run"]}),o=Jt(n,n.address,s=>s.id);return t(j,{title:r(`Runs
运行`),fill:!0,actions:t(f,{children:[t($t,{selection:o,actions:[ln(o.rows),ko(o.rows)]}),t(wr,{address:n.address,format:Af})]}),children:[t(me,{children:[t(mt,{}),t(Ne,{name:"node",label:r(`Node
节点`)}),t(Je,{name:"state",label:r(`State
状态`),all:r(`Any state
所有状态`),words:["pending","running","succeeded","failed","cancelled"]}),t(Je,{name:"trigger",label:r(`Trigger
触发方式`),all:r(`Any trigger
所有触发方式`),words:["schedule","manual","after","notify","boot","path","call","job","delayed","repeat","heal","backfill"]}),t(pn,{}),t(Ne,{name:"by",label:r(`Period applies to
时段依据`),text:h("by")==="ended"?r(`End of the run
运行结束时间`):void 0}),t(Ne,{name:"failure_group",label:r(`Cause
原因`),text:h("failure_group")==="any"?r(`Failures
失败`):r(`One group of failures
一组失败`)})]}),t(cn,{list:n,label:r(`Runs
运行`),columns:h("state")==="failed"||h("failure_group")?Pf():xn(),keyOf:s=>s.id,selection:o,empty:r(`No run matches the filter.
没有符合条件的运行。`)})]})}var Vs={on:["run"],every:2e3};function Of({id:e}){let n=x(G(e),{on:["job"],job:e}),o=n.data,s=o?.paused?"paused":o?.shadow?"shadow":void 0,a=o&&!(s&&ye({to:"operate",namespace:o.namespace}));return t("li",{"aria-busy":!o&&!n.error,children:[t("div",{children:[t("strong",{class:"name",children:t(Pe,{id:e})})," ",s&&t(R,{state:s}),o?.description&&t("p",{class:"muted",children:o.description}),t(ie,{of:n})]}),a&&t(F,{primary:!0,action:mo([o])})]})}var $f=()=>xn().map(e=>e.title===r(`Job
作业`)?{...e,cell:n=>t("a",{class:"name",href:Ce(n.id),children:t(Pe,{id:T(n)})})}:e),jf=20;function Ff({id:e}){let{data:n}=x(fe(e,"",{no_output:!0}),{...Vs,run:e,every:5e3});return n?.tasks?.some(o=>o.request&&!o.may_not_approve)?t("section",{class:"card padded stack approval",children:[t("h2",{children:[r(`Waiting for your approval
等待你的审批`),": ",t("a",{href:Ce(e),children:V(T(n))})]}),t(kr,{run:n})]}):null}function Ef({namespace:e}){let n={namespace:e,started_by:Ee(e)?void 0:Qe.value?.name},o=x(C("/v1/runs",{...n,state:"pending,running",per_page:200}),Vs),s=x(C("/v1/runs",{...n,per_page:50}),Vs),a=o.data?.items.filter(c=>c.state==="running"&&c.started_by!==Qe.value?.name),i=c=>e==="*"?c:`${c} · ${e}`,l=[{title:i(r(`Active runs
进行中的运行`)),answer:o,rows:o.data?.items},{title:i(r(`Latest runs
最近的运行`)),answer:s,rows:s.data?.items.filter(c=>!ot(c))}];return t(f,{children:[a?.slice(-jf).map(({id:c})=>t(Ff,{id:c},c)),l.map(({title:c,answer:m,rows:d})=>t(P,{title:c,children:[t(ie,{of:m}),t(D,{tall:!0,label:c,columns:$f(),rows:d??(m.error&&[]),keyOf:({id:u})=>u,empty:r(`There are no such runs.
没有此类运行。`)})]},c))]})}function Df(){let e=Qe.value?.jobs??[],n=new Set(e.map(({namespace:o})=>o).filter(o=>!Ee()&&Ee(o)));return t(j,{title:r(`My jobs
我的作业`),children:[e.length===0?t(J,{children:r(`Your token or your groups name no jobs.
你的令牌或用户组未指定任何作业。`)}):t("ul",{class:"card own-jobs",children:e.map(T).map(o=>t(Of,{id:o},o))}),[...n,"*"].map(o=>t(Ef,{namespace:o},o))]})}var Us=["draining","maintenance","standby"],Ic=(e,n)=>e.map(({name:o})=>({name:o,requires:{to:"administer"},perform:async s=>M("PUT",Gt(o,"/status"),n(s))})),qn=(e,n=1/0)=>({verb:r(`Drain
排空`),icon:"pause",dangerous:!0,body:t(f,{children:[t("p",{children:r(`The node gets no new tasks. Tasks that have not started move to other nodes.
节点不再接收新任务，尚未启动的任务将转移到其他节点。`)}),e.filter(o=>o.status==="ready"&&!o.no_jobs).length>=n&&t(k,{tone:"warn",children:r(`No node would be left to run tasks, so no job could start.
将没有节点可接收任务，任何作业都无法启动。`)}),e.some(o=>o.needed_for_quorum)&&t(k,{tone:"warn",children:r(`If you stop this node now, the cluster loses its quorum and starts no jobs.
如果现在停止此节点，集群将失去法定人数，无法启动任何作业。`)}),t(B,{name:"deadline",label:r(`Deadline
截止期限`),placeholder:"30m",hint:r(`Tasks that are still running after this time are stopped and restarted on other nodes. Leave empty to let them finish.
届时仍在运行的任务将被终止并在其他节点启动。留空则等待其结束。`)}),t(Re,{name:"force",label:r(`Stop running tasks immediately
立即终止运行中的任务`)}),t(le,{name:"status",label:r(`Node status
显示状态`),options:Us.map(o=>[o,L(o)])})]}),targets:Ic(e.filter(o=>o.status!=="left"),o=>({status:Us.find(s=>s===I(o,"status")),deadline:tn(o,"deadline","30m"),force:o.has("force")}))}),zn=e=>({verb:r(`Return to service
重新启用`),icon:"play",body:t("p",{children:r(`The node gets new tasks again.
节点将重新接收任务。`)}),targets:Ic(e.filter(n=>[...Us,"faulty"].includes(n.set_status)),()=>({status:"ready"}))});async function If({name:e,labels:n={}},o){let s=$a(I(o,"labels").split(`
`).map(l=>l.trim()).filter(Boolean)),a=Object.entries(s).filter(([l,c])=>n[l]!==c),i=Object.keys(n).filter(l=>!Object.hasOwn(s,l));a.length+i.length>0&&await M("POST",Gt(e,"/labels"),{set:Object.fromEntries(a),remove:i})}var Mc=e=>({verb:r(`Edit labels
编辑标签`),icon:"edit",body:t("label",{class:"field",children:[r(`Labels
标签`),t("textarea",{name:"labels",class:"mono",rows:6,spellcheck:!1,autofocus:!0,defaultValue:Pn(e.labels).join(`
`)}),t("small",{children:r(`Write one key=value on each line. Work that has been placed stays where it is.
每行写一个 key=value。已分配的任务保持在原节点。`)})]}),targets:e.worker&&e.status!=="left"?[{name:e.name,requires:{to:"administer"},perform:n=>If(e,n)}]:[]});var Jc=(e,n)=>I(e,n)?Number(I(e,n)):void 0;async function Bc(e,n){let o=Ea(n),s={script:I(n,"command"),nodes:o,all_nodes:!o,user:jt(n,"user"),timeout:tn(n,"timeout","5m"),max_parallel:Jc(n,"parallel"),max_failures:Jc(n,"failures")};return M("POST",C(e,{namespace:jt(n,"namespace")}),s)}var Mf=async e=>t(Da,{plan:await Bc("/v1/commands/plan",e)}),Gs=e=>({verb:r(`Run a command
运行命令`),icon:"play",body:t("div",{class:"stack",onKeyDown:n=>n.key==="Enter"&&n.preventDefault(),children:[t(B,{name:"command",class:"mono",label:r(`Command
命令`),hint:r(`A shell runs it once on each node. It is recorded in the audit log.
由 shell 在每个节点上运行一次。命令会记入审计日志。`),required:!0,autofocus:!0,spellcheck:!1}),t(Fa,{candidates:n=>C("/v1/nodes",{q:n,per_page:ja+1}),initial:e}),t(Tt,{dryRun:Mf}),t("div",{class:"field-grid",children:[t(B,{name:"namespace",label:r(`Namespace
命名空间`),defaultValue:Xt(),required:!0}),t(B,{name:"user",label:r(`Run as user
运行用户`)}),t(B,{name:"timeout",label:r(`Timeout per node
每个节点的超时`),placeholder:"5m"}),t(B,{name:"parallel",type:"number",min:1,label:r(`Nodes at a time
同时运行的节点数`),placeholder:r(`All
全部`)}),t(B,{name:"failures",type:"number",min:0,label:r(`Failures to tolerate
允许的失败数`),placeholder:r(`All
全部`)})]})]}),targets:[{name:"",requires:{to:"apply"},perform:async n=>W(Ce((await Bc("/v1/commands",n)).id))}]});var Jf=e=>[2,10,50].filter(n=>e>=n).length;function qc(){let e=x("/v1/nodes/rtt",{on:["node"],every:1e4});return t(P,{title:r(`Round trips, in milliseconds
往返时延（毫秒）`),children:t(q,{of:e,children:({nodes:n,rtt_ms:o,regions:s})=>t("div",{class:"round-trips",tabIndex:0,role:"group","aria-label":r(`Round trips, in milliseconds
往返时延（毫秒）`),children:[t("table",{children:[t("thead",{children:t("tr",{children:[t("td",{}),n.map(a=>t("th",{scope:"col",children:a},a))]})}),t("tbody",{children:n.map((a,i)=>t("tr",{children:[t("th",{scope:"row",children:a}),o[i]?.map((l,c)=>t("td",{class:"ticking","data-shade":l===null||i===c?void 0:Jf(l),children:i===c?"":l?.toFixed(l<10?1:0)??"?"},c))]},a))})]}),t("p",{class:"spaced",children:s.map(({regions:a,rtt_ms:i})=>t("span",{class:"tag ticking",children:[a.join(" ↔ ")," ",i.toFixed(1)]},a.join()))})]})})})}var zc=["region","label","version"],Hc=e=>({region:r(`Region
区域`),label:r(`Label
标签`),version:r(`Version
版本`)})[e];function Bf({by:e,name:n}){return n?e==="version"?t("span",{title:n,children:n}):t("a",{class:"name",href:Ft({region:null,label:null,[e]:n}),title:n,children:n}):t(Te,{})}function Wc({by:e,name:n,states:o,n:s}){if(s===0)return t(f,{children:"0"});let a=t(R,{state:o.at(-1)??"",children:A(s)});return e==="version"||!n?a:t("a",{href:Ft({q:null,region:null,label:null,[e]:n,state:o.join()}),children:a})}var qf=e=>[{title:Hc(e),cell:({name:n})=>t(Bf,{by:e,name:n})},{title:r(`Ready
就绪`),width:130,cell:({ready:n,nodes:o})=>`${A(n)} / ${A(o)}`},{title:r(`Unreachable
失联`),width:120,cell:({name:n,unreachable:o})=>t(Wc,{by:e,name:n,states:["suspect","down"],n:o})},{title:r(`Faulty
故障`),width:100,show:"minor",cell:({name:n,faulty:o})=>t(Wc,{by:e,name:n,states:["faulty"],n:o})},{title:r(`Out of service
已停用`),width:110,show:"minor",cell:n=>A(n.out_of_use)},{title:r(`Running
运行中`),width:90,show:"minor",cell:({running:n})=>A(n)},{title:r(`Load
负载`),width:240,cell:({load:n,capacity:o})=>t(Ue,{used:n,limit:o})}];function Vc({summary:e}){let n=zc.find(i=>i===h("by"))??"region",o=r(`Workers: {ready} of {n} ready
工作节点：共 {n} 个，{ready} 个就绪`,{ready:e.workers.ready,n:e.workers.nodes}),s=zc.map(i=>[i,Hc(i)]),a=e[`${n}s`];return t(P,{title:o,class:"worker-totals",actions:t(qe,{label:r(`Group by
分组方式`),value:n,options:s,onChange:i=>ke({by:i})}),children:[t(D,{label:o,columns:qf(n),rows:a,keyOf:({name:i})=>i,empty:r(`None yet.
暂无。`)}),e.truncated&&a.length>=100&&t(k,{tone:"info",children:r(`Only the 100 largest groups are shown.
仅显示最大的 100 个分组。`)})]})}z(["leader","主节点"],["worker","工作节点"]);var Tr={on:["node","leader"],every:1e3},_r=(e={})=>x(C("/v1/nodes/summary",e),{on:["node"],every:3e3}),Cr=e=>e&&e.servers.ready_for_jobs+e.workers.ready_for_jobs,xr=e=>e.worker?r(`worker
工作节点`):e.leader?r(`leader
主节点`):e.voter?r(`voter
投票者`):r(`non-voter
无投票权`),Qs=({region:e,zone:n})=>[e,n].filter(Boolean).join(" / ");function Zs({node:e}){if(!e.lease_until)return t(Te,{});let n=O(e.lease_until)-he();return n>0?t("span",{class:"ticking",children:U(n)}):t(R,{state:"down",children:r(`expired
已过期`)})}function Ks({node:e}){let n=Le(e.clock_offset??"");return Number.isNaN(n)?t(Te,{}):t("span",{class:"ticking",children:(n<=-.5?"−":"+")+U(n)})}var Xs=({node:e})=>e.no_jobs?t(f,{children:r(`no jobs
不运行作业`)}):t(Ue,{used:e.load,limit:e.capacity});function Uc({total:e=0,available:n=0}){return e?t(Ue,{used:e-n,limit:e,text:`${Math.round((1-n/e)*100)}%`}):t(Te,{})}function Ys({node:{name:e,fault:n,set_status:o,measured:s}}){return!n||o!=="faulty"&&!s?.probe?.error?null:t(k,{tone:"bad",children:r(`Tasks fail to start on node {node}: {why}
节点 {node} 无法启动任务：{why}`,{node:e,why:n.reason})})}var Qc=()=>[{title:r(`Node
节点`),cell:({name:e})=>t("a",{class:"name",href:Sn(e),title:e,children:e})},{title:r(`Status
状态`),width:130,cell:e=>t(R,{state:e.status})},{title:r(`Role
角色`),width:84,cell:e=>e.leader?t("strong",{children:xr(e)}):xr(e)},{title:r(`Load
负载`),width:180,cell:e=>t(Xs,{node:e})},{title:r(`Running
运行中`),width:80,show:"minor",cell:e=>A(e.running)},{title:r(`Memory
内存`),width:150,show:"wide",cell:({measured:e})=>t(Uc,{total:e?.memory_total,available:e?.memory_available})},{title:r(`Disk
磁盘`),width:150,show:"wide",cell:({measured:e})=>t(Uc,{total:e?.disk_total,available:e?.disk_available})},{title:r(`Lease
租约`),width:116,show:"minor",cell:e=>t(Zs,{node:e})},{title:r(`Clock
时钟偏差`),width:90,show:"wide",cell:e=>t(Ks,{node:e})},{title:r(`Region
区域`),show:"minor",cell:e=>Qs(e)||t(Te,{})},{title:r(`Version
版本`),show:"minor",cell:({version:e})=>t("span",{title:e,children:e})}],Gc="/v1/nodes?role=server&per_page=1000",Zc=[{to:"administer"},{to:"apply"}],zf=100,Wf=["ready","suspect,down","faulty","draining","maintenance","standby","left"];function Hf({summary:e}){let{q:n,label:o}=Be(),s={q:n,label:o,region:h("region").trim(),state:h("state")},a=_r(s).data?.workers,i=C("/v1/nodes",{role:"worker",...s,page_token:h("page"),per_page:zf}),l=x(i,Tr),c=Jt(l,i,({name:u})=>u,Zc),m=l.data?.next_page_token,d=l.data?.items.length??0;return t(P,{title:r(`Workers
工作节点`),class:"workers",actions:t(f,{children:[t($t,{selection:c,actions:[qn(c.rows,Cr(e)),zn(c.rows)]}),c.rows.length>0&&t(F,{action:Gs(c.rows.map(({name:u})=>u))})]}),children:[t(me,{children:[t(gt,{name:"q",label:r(`Filter by name
按名称筛选`),main:!0}),t(gt,{name:"region",label:r(`Region
区域`)}),t(gt,{name:"label",label:r(`Label: key=value
标签：键=值`)}),t(Je,{name:"state",label:r(`Status
状态`),all:r(`Any state
所有状态`),words:Wf})]}),t(ie,{of:l}),t(D,{label:r(`Workers
工作节点`),columns:Qc().filter(({title:u})=>u!==r(`Role
角色`)),rows:l.data?.items??(l.error&&[]),outdated:l.of!==i,keyOf:({name:u})=>u,selection:c,empty:r(`No worker matches.
没有符合条件的工作节点。`)},i),t("div",{class:"pager",children:[d>0&&a&&t("span",{children:r(`Showing {shown} of {n} worker|Showing {shown} of {n} workers
显示 {shown} 个，共 {n} 个工作节点`,{shown:d,n:a.nodes+a.left})}),m&&t("a",{href:N({page:m}),children:r(`Next page
下一页`)}),h("page")&&t("a",{href:N({page:null}),children:r(`First page
第一页`)})]})]})}function Vf(){let e=x(Gc,Tr),n=_r().data,o=Jt(e,Gc,({name:s})=>s,Zc);return t(j,{title:r(`Nodes
节点`),actions:t(f,{children:[t($t,{selection:o,actions:[qn(o.rows,Cr(n)),zn(o.rows)]}),t(F,{action:Gs(o.rows.map(({name:s})=>s))})]}),children:[t(ie,{of:e}),e.data?.items.map(s=>t(Ys,{node:s},s.id)),t(D,{label:r(`Nodes
节点`),columns:Qc(),rows:e.data?.items??(e.error&&[]),keyOf:({name:s})=>s,selection:o,empty:""}),n&&n.workers.nodes+n.workers.left>0&&t(f,{children:[t(Vc,{summary:n}),t(Hf,{summary:n})]}),t(qc,{})]})}function Uf({error:{kind:e,namespace:n,job:o,text:s,fix:a,since:i,more:l}}){return t(k,{tone:"warn",children:[t("div",{class:"spaced",children:[t("strong",{children:L(e)}),t(S,{at:i}),n&&o&&t(Xe,{id:T({namespace:n,job:o})})]}),t("div",{children:dt(s)}),t("div",{children:r(`Suggested fix: {fix}
建议的处理方法：{fix}`,{fix:a})}),l&&t("div",{children:r(`Further errors of this kind: {more}
另有 {more} 个同类错误`,{more:l})})]})}function Kc({total:e,available:n}){return t(Ue,{used:e-n,limit:e,text:`${jn(e-n)} / ${jn(e)}`})}var ea=(e=[])=>e.length>0&&e.map(n=>t("div",{children:n},n)),Xc=({job:e,task:n,node:o,error:s})=>`${e}/${n} · ${s??o}`;function Gf({node:{name:e,fault:n,measured:o,quarantined:s}}){let a=x(s?Gt(e,"/details"):null,{on:["node","run"]}).data,i=o?.probe;return!n&&!s?null:t("div",{class:"card padded",children:t(ne,{rows:[[r(`Failed starts
失败的启动`),ea([...new Set(n?.failed.map(Xc))])],[r(`Successful starts on other nodes
其他节点上成功的启动`),ea([...new Set(n?.worked?.map(Xc))])],[r(`Latest probe
最近一次探测`),n&&i?.fault===n.index&&(i.error??L("succeeded"))],[r(`Quarantined tasks
已隔离的任务`),ea(a?.quarantined.map(({job:l,task:c,reason:m})=>`${l}/${c} · ${m}`))]]})})}function Qf({node:e}){let n=e.measured,o=e.status_set_at&&t(f,{children:[L(e.set_status)," · ",t(S,{at:e.status_set_at})," ",Ae(e.status_set_by)]});return t(f,{children:[t("div",{class:"card padded",children:t(ne,{rows:[[r(`Load
负载`),t(Xs,{node:e})],[r(`Processors
处理器`),n&&t(Ue,{used:n.average,limit:n.cores,text:`${n.average.toFixed(2)} / ${n.cores}`})],[r(`Memory
内存`),n&&t(Kc,{total:n.memory_total,available:n.memory_available})],[r(`Disk
磁盘`),n&&t(Kc,{total:n.disk_total,available:n.disk_available})]]})}),t(ne,{rows:[[r(`Role
角色`),xr(e)],[r(`Status
状态`),o],[r(`Deadline
截止期限`),e.evict_at&&t(S,{at:e.evict_at})],[r(`Last contact
最近联系`),t(nn,{at:e.last_contact})],[r(`Lease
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
最近一次备份失败：{why}`,{why:n.backup_error})}),n?.findings?.errors?.map((s,a)=>t(Uf,{error:s},a))]})}function Zf({node:e}){let n=x(C("/v1/runs",{namespace:"*",node:e,per_page:50}),{on:["run"]});return t(P,{title:r(`Latest runs
最近的运行`),actions:t("a",{href:C("/ui/runs",{node:e}),children:r(`All
全部`)}),children:[t(ge,{of:n.data}),t(q,{of:n,children:({items:o,incomplete:s})=>t(D,{label:r(`Latest runs
最近的运行`),columns:xn(),rows:o,keyOf:({id:a})=>a,empty:s?r(`None of the stored records match.
已保存的记录中没有匹配项。`):r(`None yet.
暂无。`)})})]})}function Kf({name:e}){let n=x(Gt(e,"/details"),Tr),o=_r().data,s=n.data?.node,a=n.error?.status===404?{data:{}}:n,i=s?[s]:[],l=t(f,{children:[t(F,{primary:!0,action:zn(i)}),s&&t(F,{action:Mc(s)}),s&&t(F,{action:xo({node:s.name},s.silence)}),t(F,{action:qn(i,Cr(o))})]});return t(j,{title:s?.name??e,aside:s&&t(f,{children:[t(R,{state:s.status}),t(Ka,{silence:s.silence})]}),actions:l,children:t(q,{of:a,children:()=>s?t(f,{children:[t(Ys,{node:s}),t(Gf,{node:s}),t(Qf,{node:s}),t(mi,{node:s.name}),t(Zf,{node:s.name})]}):t(k,{tone:"bad",children:r(`There is no node {node}.
节点 {node} 不存在。`,{node:e})})})})}function Xf({outcome:e,signal:n,exit_code:o,error:s="",error_line:a,note:i,late_result:l,idle_timeout:c}){let m=c&&r(`stopped because it printed nothing for {duration} (idle_timeout)
因 {duration} 内没有任何输出而被停止（idle_timeout）`,{duration:c}),u=(e==="failed"||e==="not_yet"||e==="skipped")&&!s?n?r(`killed by {signal}
被信号 {signal} 终止`,{signal:n}):r(`exit code {code}
退出码 {code}`,{code:String(o)}):s,p=a&&!u.includes(a)?`${a} (${u||L(e??"")})`:u,y=l&&!l.counted?r(`its node reported later: {outcome}
所在节点事后报告：{outcome}`,{outcome:L(l.outcome??"")}):"";return[m,p,y,i].filter(Boolean).join("; ")}var Yf=e=>!!(e.node||e.started_at);function eh(e,n){let o=e.shards>1||n.name?`${e.name}/${n.name??n.shard}`:e.name,s=n.wait?"waiting":n.state,i=[...n.past??[],...Yf(n.attempt)?[n.attempt]:[]].map(d=>{let p=!d.node&&d.outcome==="succeeded"?n.reason:d.outcome?Xf(d):n.waiting;return{key:`${e.name} ${n.shard} ${d.number}`,name:o,task:e,shard:n,attempt:d,state:d.outcome??s,result:s,why:p?.length?p:d.placed??"",cause:d.outcome?void 0:n.waiting_cause}}),l=i.at(-1)?.state===s,c=i.length===0||["pending","skipped","succeeded"].includes(n.state);if(l||!c)return i;let m=n.waiting??n.reason??"";return[...i,{key:`${e.name} ${n.shard}`,name:o,task:e,shard:n,state:s,result:s,why:m,cause:n.waiting_cause}]}function Sr({tasks:e=[]}){return e.flatMap(n=>{let o=new Set(n.items?.filter(({state:g})=>g==="skipped").map(({name:g})=>g)),a=(n.left_out??[]).filter(g=>!o.has(g)).map(g=>{let b=`${n.name}/${g}`;return{key:b,name:b,task:n,state:"skipped",result:"skipped",counts:!0,why:r(`no shard: the node was unreachable, faulty or outdated when the task started
没有分片：任务启动时该节点无法访问、有故障或版本过旧`)}}),i=n.marked_done?r(`Marked as done
标记为完成`):n.reason??"",l={key:n.name,name:n.name,task:n,state:n.state,result:n.state,counts:!0,why:i};if(!n.items?.length)return[l];let c=n.state==="skipped"&&!n.skipped,m=n.state==="failed"?n.shards-n.items.length:0,d=n.not_reached?` (${n.not_reached.slice(0,20).join(", ")}${n.not_reached.length>20?", …":""})`:"",u=m>0?[{...l,counts:!1,why:r(`Shards that were not started: {n}
未启动的分片：{n} 个`,{n:m})+d}]:[],p=n.items.map(g=>eh(n,g));return c||n.marked_done?[...[...p.flat(),...a].map(g=>({...g,result:n.state,counts:!1})),l]:[...p.flatMap(g=>g.map(b=>b===g.at(-1)?{...b,counts:!0}:b)),...a,...u]})}var kt=({attempt:e})=>!!(e?.started_at&&e.node),Tn=({task:e,shard:n})=>n?.child_run_id??e.child_run_id;function Rr(e){let n=e.filter(kt),o=n.find(({shard:a,task:i})=>a?.state==="failed"&&!i.marked_done)?.shard;return n.findLast(({shard:a})=>a===o)??e.find(a=>a.counts&&a.result==="failed")??n.find(({state:a})=>a==="running")??n.at(-1)??e.findLast(Tn)}function Yc(e,n,o="",s=""){let a=e.filter(i=>i.task.name===n&&(o===""||i.shard?.shard===Number(o)));return s!==""?a.find(i=>i.attempt?.number===Number(s)):(o===""?Rr(a):a.findLast(kt))??a.at(-1)}function em(e,n){let o=e.toSorted((c,m)=>c.from-m.from),s=o[0]?.from??0,a=[],i=s;for(let{from:c,to:m}of o)c>i&&a.push({from:i,to:c}),i=Math.max(i,m);let l=a.sort((c,m)=>m.to-m.from-(c.to-c.from)).slice(0,n);return c=>l.reduce((m,{from:d,to:u})=>m-Math.max(Math.min(c,u)-d,0),c-s)}var th=250,tm=500;function nm({attempt:{run:e,task:n,shard:o,attempt:s},grep:a,running:i,zone:l,onChoose:c}){let[m,d]=_();if(te(()=>{let b=new AbortController,v=setTimeout(()=>{Xo({run:e,task:n,shard:o,attempt:s},{grep:a,ignore_case:!0},tm,b.signal).then(w=>b.signal.aborted||d({grep:a,found:w}),w=>b.signal.aborted||d({grep:a,error:Q(w).message}))},th);return()=>{clearTimeout(v),b.abort()}},[e,n,o,s,a,i]),m?.grep!==a)return t(xe,{});if(!m.found)return t(k,{tone:"bad",children:m.error});let{lines:u,limited:p,missing:y}=m.found,g=Ko({grep:a,ignore_case:!0});return t("div",{class:"matches",children:[t("small",{role:"status",children:[p?r(`The first {count} matching lines
前 {count} 个匹配的行`,{count:tm}):r(`Matching lines: {count}
匹配的行数：{count}`,{count:u.length}),y&&` · ${r(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:y})}`]}),u.map(b=>t("button",{class:b.stream,onClick:()=>c(b),children:[t("span",{class:"stamp",children:b.time&&De(Date.parse(b.time),l).slice(11,19)}),t(Yo,{line:b.text,pattern:g})]},`${b.stream} ${b.offset}`))]})}var tt=18,nh=3;function oh(e,{rows:n,unwrapped:o,chosenAt:s},a){let i=e.chosenAt<0?nh*tt:e.chosenAt*tt-e.scrolled;if(s>=0&&i>-tt&&(e.chosenAt<0||i<e.height)){let u=a<e.height?Math.max(a-2*tt,0):i;return s*tt-Math.min(i,u)}let l=e.unwrapped===o?0:Math.min(2,e.rows.length-1),c=Math.max(Math.floor(e.scrolled/tt),l),m=e.rows[c],d=m?Ol(n,m):-1;return d<0?0:e.scrolled+(d-c)*tt}function om(e,{rows:n,unwrapped:o,chosenAt:s},a){let i=H({rows:[],unwrapped:[],chosenAt:-1,scrolled:0,height:0}),{height:l}=sn(e);return!a&&n!==i.current.rows&&(i.current.scrolled=e.current?.scrollTop??0),ue(()=>{let[c,m,d]=[e.current,i.current,{rows:n,unwrapped:o,chosenAt:s}];!c||m.rows===n&&m.chosenAt===s&&m.height===l&&!a||(c.scrollTop=a?c.scrollHeight:oh(m,d,l),i.current={...d,scrolled:c.scrollTop,height:l},c.dispatchEvent(new Event("scroll")))},[e,n,o,a,s,l]),i}var rh=400;function sh({buffer:e},{loaded:n,complete:o},s){let{behind:a}=e.extent;return s.leap??!n?s.leap??"end":s.nearTop&&e.endsFirst.above?"older":(s.following||s.nearBottom)&&(a>0||!o)?"newer":void 0}function rm(e,n,o){let[s,a]=_({reads:0,loaded:!1,complete:!1}),i=H(!1),l=sh(e,s,n),{running:c,following:m}=n;return te(()=>{if(!l||i.current)return;let d=async()=>{i.current=!0;let y={loaded:!0,error:void 0,...l!=="older"&&{complete:!c}};try{typeof l=="object"?await e.toLine(l):l==="newer"?await e.newer(m):await e[{start:"toStart",end:"toEnd",older:"older"}[l]](),l!=="older"&&l!=="newer"&&o()}catch(g){y={error:Q(g).message}}i.current=!1,a(g=>({...g,...y,reads:g.reads+1}))},u=l==="newer"&&c&&(m||e.buffer.extent.behind===0),p=setTimeout(()=>{d()},s.error?en:u?rh:0);return()=>clearTimeout(p)},[e,l,c,m,s,o]),s}var ah=/\x1b\[[0-9;?]*[A-Za-z]|[^]/gu,ih=/^[ -~]*$/;function lh(e,n,o){for(let s=0;s<e.text.length;s+=n)o.push({...e,start:s,text:e.text.slice(s,s+n)})}function ch(e,n,o,s){let a={start:0,colors:"",width:0},i="",l=c=>s.push({...e,start:a.start,text:a.colors+e.text.slice(a.start,c)});for(let{0:c,index:m}of e.text.matchAll(ah)){if(c.startsWith("\x1B[")){c.endsWith("m")&&(i=c==="\x1B[0m"?"":i+c);continue}let d=c>=" "&&c<="~"?1:o(c);a.width>0&&a.width+d>n&&(l(m),a={start:m,colors:i,width:0}),a.width+=d}l(e.text.length)}function sm(e,n,o){let s=[];for(let a of e)ih.test(a.text)?a.text.length>n?lh(a,n,s):s.push(a):ch(a,n,o,s);return s}z(["off","已关闭"]);var Wn=ha("wrap",["on","off"],"off"),mh=103,dh=10,uh=8.5;function ph(e){let n=document.createElement("canvas").getContext("2d");if(!n)return;let{fontSize:o,fontFamily:s}=getComputedStyle(e);n.font=`${o} ${s}`;let a=n.measureText("0").width,i=new Map([["	",uh]]);return{column:a,widthOf:c=>{let m=i.get(c)??n.measureText(Uo(c)).width/a;return i.set(c,m),m}}}function am(e,n){let{width:o}=sn(e),s=Wn.value==="on"&&o>0?e.current:null,a=pe(()=>s&&ph(s),[s]),i=a?Math.max(Math.floor((o-mh)/a.column),dh):0;return pe(()=>a?sm(n,i,a.widthOf):n,[n,i,a])}z(["off","已关闭"]);var ta=100;function fh({row:e,next:n,zone:o,chosen:s}){let{stream:a,piece:i,start:l,time:c,text:m}=e;return t(f,{children:[t("div",{class:a,"aria-current":s||void 0,children:[t("span",{class:"stamp",children:c>0&&i===0&&!l&&De(c,o).slice(11,19)}),t("bdi",{children:t(At,{text:m})})]}),Wn.value==="on"&&!n?.start&&t("br",{})]})}function im({attempt:e,job:n,searchesJob:o,running:s,title:a,actions:i,line:l="",children:c}){let[m]=_(()=>new Qo(e)),[d,u]=_(()=>Nl(l)),[p,y]=_(!d),[g,b]=_(d),[v,w]=_(""),$=H(null),{rows:Y,extent:re}=m.buffer,ee=am($,Y),_e=pe(()=>d&&!g?$l(ee,d,v):-1,[ee,d,g,v]),{top:it,bottom:Ht,first:He,last:Cn}=bo($,ee.length,tt),Lt=p?ee.length<ta:it<ta,Me=om($,{rows:ee,unwrapped:Y,chosenAt:_e},p),Vt=Ut(()=>{Me.current.rows=[],Me.current.chosenAt=-1,b(void 0)},[Me]),Nt=rm(m,{running:s,following:p,nearTop:Lt,nearBottom:Ht>ee.length-ta,leap:g},Vt),oe=({currentTarget:ce})=>{let Gn=ce.scrollHeight-ce.scrollTop-ce.clientHeight<tt/2;!Gn&&ce.scrollTop<Me.current.scrolled&&y(!1),Gn&&ce.scrollTop>Me.current.scrolled&&re.behind===0&&y(!0),Me.current.scrolled=ce.scrollTop},je=ce=>{y(ce==="end"),u(typeof ce=="object"?ce:void 0),b(ce)},Ve=Z(n),xt=h("regexp")==="true",Or=Wn.value==="on",da=`${e.task}/${e.shard} #${e.attempt}`,Sm=re.before===0&&m.buffer.ranges.some(ce=>ce.first>0);return t("section",{class:"card log","aria-label":r(`Log of {attempt}
{attempt} 的日志`,{attempt:da}),children:[t("div",{class:"card-head",children:[t("h2",{children:a}),t("div",{class:"actions",children:[t("small",{children:jn(re.size)}),t("input",{type:"search","aria-label":r(`Search the output
搜索输出`),placeholder:r(`Search the output
搜索输出`),maxLength:200,spellcheck:!1,autocomplete:"off",value:v,onInput:ce=>w(ce.currentTarget.value)}),t("button",{class:"mono","aria-pressed":xt,"aria-label":r(`Regular expression
正则表达式`),title:r(`Regular expression
正则表达式`),onClick:()=>ke({regexp:!xt}),children:".*"}),t("button",{"aria-pressed":Or,title:r(`Wrap long lines
长行自动换行`),onClick:()=>Wn.value=Or?"off":"on",children:r(`Wrap
换行`)}),t("button",{onClick:()=>je("start"),children:r(`Start
开头`)}),t("button",{"aria-pressed":p,onClick:()=>je("end"),children:s?r(`Follow
跟随`):r(`End
末尾`)}),t("a",{class:"button icon-button",href:ua(En(e)),download:`${e.run}-${e.task}-${e.shard}-${e.attempt}.log`,"aria-label":r(`Download
下载`),title:r(`Download
下载`),children:t(ae,{name:"download"})}),i]})]}),c,Nt.error&&t(k,{tone:"bad",children:Nt.error}),m.missing&&t(k,{tone:"warn",children:r(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:m.missing})}),Sm&&it===0&&t(k,{tone:"info",children:r(`The beginning was dropped: the task printed more than its output_limit.
输出超过 output_limit，开头部分已丢弃。`)}),v&&o&&t("a",{class:"search-all",href:Fe(n,"logs",{grep:v,regexp:xt,ignore_case:!0}),children:r(`Search all runs of this job
搜索此作业的所有运行`)}),v&&t(nm,{attempt:e,grep:Zo({text:v,regexp:xt}),running:s,zone:Ve,onChoose:je}),t("div",{class:Or?"lines wrapped":"lines",ref:$,tabIndex:0,role:"group","aria-label":da,onScroll:oe,children:[t("div",{style:{height:`${ee.length*tt}px`,paddingTop:`${He*tt}px`},children:ee.slice(He,Cn).map((ce,Gn)=>t(fh,{row:ce,next:ee[He+Gn+1],zone:Ve,chosen:er(ce,ee[_e])},`${ce.stream} ${ce.offset} ${ce.piece} ${ce.start??0}`))}),!Nt.loaded&&!Nt.error&&t(xe,{}),Nt.loaded&&ee.length===0&&t(J,{children:s?r(`There is no output yet. The program may be buffering it.
尚无输出。程序可能会缓冲输出，直到积累更多内容或结束。`):r(`There is no output.
没有输出。`)})]})]})}function hh(e){let{outcome:n,output_bytes:o,call:s}=e.attempt??{};return!!Tn(e)||kt(e)&&(!n||n==="lost"||!!o||!!s)}function na(e,n,o){let s=H(void 0),a=s.current?.scope===o?s.current.key:void 0,i=a===n?.key?n:e.find(c=>c.key===a),l=i&&hh(i)?i:n;return s.current={scope:o,key:l?.key},l}var gh=3,_n=e=>e.map((n,o)=>t("code",{children:n},o)),lm=e=>e&&_n(Object.entries(e).map(([n,o])=>`${n}=${o}`));function cm({list:{first:e=[],total:n,dropped:o}}){if(o)return t("span",{class:"muted",children:r(`No longer kept
已不再保留`)});let s=r(`{n} item|{n} items
{n} 个条目`,{n});return n<=gh?t(f,{children:n===0?s:_n(e)}):t("details",{children:[t("summary",{children:s}),_n(e),n>e.length&&r(`and {n} more
另有 {n} 项`,{n:n-e.length})]})}function mm({run:e,one:{task:n,shard:o}}){let s=fe(e.id,`/tasks/${encodeURIComponent(n.name)}/values`,{shard:o?.shard}),a=x(Ee(e.namespace)||e.command?null:s),{shard_items:i,shard_range:l,call_params:c,output:m,items:d}=a.data??{},u=o?.name===l||i?.total===1&&o?.name===i.first?.[0];return t("div",{class:"values",tabIndex:0,role:"group","aria-label":r(`Parameters and output
参数和输出`),children:[t(ie,{of:a}),t(ne,{rows:[[r(`Shard number
分片编号`),o?.name&&!n.per_node&&String(o.shard)],[n.per_node?r(`Node
节点`):r(`Shard name
分片名称`),o?.name&&!u&&_n([o.name])],[r(`Items of the shard
分片的条目`),i&&t(cm,{list:i})],[r(`Range of the shard
分片的范围`),l&&_n([l])],[r(`Parameters of the run
运行的参数`),lm(e.params)],[r(`Parameters of the called run
被调用运行的参数`),lm(c)],[r(`Output
输出`),m?_n([m]):n.unread],[r(`Items in the output
输出中的条目`),d&&t(cm,{list:d})]]})]})}var oa=4,Hn=()=>document.querySelector(".logs")?.scrollIntoView({block:"nearest"});function bh(e){let n=ht("task").slice(0,oa).flatMap((o,s)=>Yc(e,o,ht("shard")[s],ht("attempt")[s])??[]);return n.length>0?[...new Set(n)]:[Rr(e)??[]].flat()}function dm(e,n){let o=bh(n),[s]=o,a=JSON.stringify([e.id,e.retries,ht("task"),ht("shard"),ht("attempt")]),i=na(n,s,a);return!i||i===s||o.length>1?{shown:o}:{shown:[i],newer:s}}function Vn(e){let n=e.length>1?e.filter(o=>o.attempt):e;return N({task:n.map(({task:o})=>o.name),shard:n.flatMap(({shard:o})=>o?String(o.shard):[]),attempt:n.flatMap(({attempt:o})=>o?String(o.number):[]),line:null})}var ra=e=>!e.command&&!Ee(e.namespace);function yh({one:e,href:n}){return t("a",{class:"button newer-log",href:n,children:[r(`Switch to
切换到`)," ",t(qt,{name:e.name,number:e.attempt?.number})," ",t(R,{state:e.state})]})}function wh({id:e,caller:n,others:o,children:s}){let{data:a}=x(fe(e,"",{no_output:!0}),m=>({on:["run"],run:e,every:m&&ot(m)?1500:void 0})),i=a?Sr(a):[],l=Rr(i),c=na(i,l,String(a?.retries));return!a||!c||!(kt(c)||Tn(c))?t(f,{children:s}):t(um,{run:a,one:c,others:o,caller:n,newer:l===c?void 0:l},c.key)}function um({run:e,one:n,others:o,caller:s,newer:a}){let{task:i,shard:l,attempt:c,state:m}=n,d=s?`${s.name} › ${n.name}`:n.name,u=t(f,{children:[t(qt,{name:d,number:c?.number}),t(R,{state:m}),s&&t(X,{id:e.id})]}),p=t(f,{children:[a&&t(yh,{one:a,href:s?Ce(e.id):Vn([a])}),o.length>0&&t("a",{class:"button icon-button",href:Vn(o),"aria-label":r(`Close
关闭`),title:r(`Close
关闭`),children:t(ae,{name:"cross"})})]}),y=Tn(n),g=s?.values??t(mm,{run:e,one:n},`${i.state} ${y??""}`);if(!l||!c||!kt(n)){let w=t(P,{title:u,actions:p,children:[g,t(J,{children:[t("p",{children:i.wait_driver?r(`This task starts no process, so it has no log.
此任务不启动进程，因此没有日志。`):r(`The task has not started, so there is no log.
尚未启动，因此没有日志。`)}),y&&t("p",{children:[r(`Called run
被调用的运行`)," ",t(X,{id:y})]}),n.why&&t(E,{cause:n.cause,text:n.why,job:T(e)})]})]});return y?t(wh,{id:y,caller:{name:d,values:g},others:o,children:w},y):w}let b={run:e.id,task:i.name,shard:l.shard,attempt:c.number},v=o.length===0&&!s?h("line"):"";return t(im,{attempt:b,job:T(e),searchesJob:ra(e),running:!c.outcome,title:u,actions:p,line:v,children:g},v)}function vh({one:{name:e,attempt:n}}){return n?.call?.executor?t(ne,{rows:[[r(`Task
任务`),`${e} #${n.number}`],[r(`Executor
执行器`),n.call.executor],[r(`Log ID
日志 ID`),t("code",{children:n.call.log_id})]]}):null}function kh(){let e=new AbortController,n=new MutationObserver(Hn);n.observe(document.querySelector("main")??document,{childList:!0,subtree:!0}),e.signal.addEventListener("abort",()=>n.disconnect());for(let o of["wheel","pointerdown","keydown"])addEventListener(o,()=>e.abort(),{signal:e.signal});return Hn(),()=>e.abort()}function pm({run:e,shown:n,newer:o}){let s=h("line");return te(()=>s?kh():void 0,[s]),t(f,{children:[n.map(a=>t(vh,{one:a},a.key)),t("div",{class:"logs",children:n.map(a=>t(um,{run:e,one:a,others:n.filter(i=>i!==a),newer:o},a.key))})]})}function fm({progress:{percent:e,message:n}}){let o=Math.floor(e);return t("span",{title:n,children:[t("span",{class:"meter",role:"progressbar","aria-label":r(`Reported progress
任务报告的进度`),"aria-valuenow":o,children:t("span",{class:"track",style:{width:"40px",marginBottom:"1px"},children:t("span",{class:"busy",style:{width:`${e}%`}})})})," ",o,"% ",n]})}function xh({one:{attempt:e,state:n},axis:o}){if(!e?.started_at)return null;let s=l=>Math.min(Math.max(o.offsetOf(l)/o.length,0),1)*100,[a,i]=[s(O(e.started_at)),s(O(e.ended_at)||1/0)];return t("div",{class:"gantt",children:t("span",{class:Ie(n).tone,style:{left:`${a}%`,width:`${i-a}%`}})})}function Th({attempt:e}){if(!e?.started_at)return[];let n=O(e.started_at);return[{from:n,to:O(e.ended_at)||(e.outcome?n:1/0)}]}function _h({task:e,why:n}){let o=e.state==="waiting"?e.depends_on:void 0;return n||(o?.length?r(`after {job}
在 {job} 之后`,{job:o.slice(0,5).join(", ")+(o.length>5?", …":"")}):"")}var Ch=24,sa=100;function Sh(e,n,o){let s=c=>[...new Set(c.flatMap(({attempt:m})=>m?.node||[]))],a=pe(()=>s(e),[e]),i=a.length>sa?s(e.slice(n,o+1)).slice(0,sa):a,l=x(i.length>0&&!Ee()?C("/v1/nodes",{id:[...i].sort().join()}):null,{on:["node"]});return new Map(l.data?.items.map(({id:c,name:m})=>[c,m]))}function Pr(e,n,o){let s=o&&t(Za,{href:N({sort:n}),children:e});return{title:e,head:s,sorted:o!==n?void 0:n==="duration"?"descending":"ascending"}}function hm({run:e,tries:n,rows:o,order:s,shown:a}){let[[i,l],c]=_([0,sa]),m=Ut((w,$)=>c([w,$]),[]),d=Sh(o,i,l),u=pe(()=>n.flatMap(Th),[n]),p=pe(()=>em(u,e.retries??0),[u,e.retries]),y={offsetOf:p,length:Math.max(p(O(e.ended_at)||to.value),1)},g=u.length>0&&t("span",{class:"gantt-axis",children:[t("span",{children:"0"}),t("span",{children:U(y.length)})]}),b=pe(()=>n.some(({attempt:w})=>w?.call),[n]),v=[{...Pr(r(`Task
任务`),"shard",s),least:200,text:({name:w,attempt:$})=>ys(w,$?.number),cell:w=>t("a",{href:Vn([w]),onClick:Hn,"aria-current":a.includes(w)||void 0,children:t(qt,{name:w.name,number:w.attempt?.number})})},{...Pr(r(`State
状态`),"state",s),width:164,cell:({state:w})=>t(R,{state:w})},{...Pr(b?r(`Executor or node
执行器或节点`):r(`Node
节点`),"node",s),width:b?190:100,show:"minor",cell:({attempt:w,shard:$})=>w?.call?.executor&&!Ee(e.namespace)?t("a",{href:C("/ui/executors",{ns:e.namespace,app:w.call.app}),title:w.call.executor,children:w.call.executor.replace(/^http:\/\/|\/$/g,"")}):t(_t,{names:[d.get(w?.node??"")??(w?.node===$?.attempt.node?$?.node_name:void 0)]})},{title:r(`Timeline
时间线`),show:"minor",head:g||void 0,cell:w=>t(xh,{one:w,axis:y})},{...Pr(r(`Duration
耗时`),"duration",s),width:96,show:"minor",cell:({attempt:w})=>w?.outcome&&!w.ended_at?t(Te,{}):t(Ye,{run:w})},{title:r(`Details
详情`),least:240,cell:w=>{let $=w.attempt===w.shard?.attempt&&!w.shard?.waiting&&w.shard?.progress;if($)return t(fm,{progress:$});let Y=w.attempt===w.shard?.attempt&&(w.shard?.child_run_id??w.task.child_run_id),re=_h(w);return t(f,{children:[Y&&t(X,{id:Y})," ",(re||!Y)&&t(E,{cause:w.cause,text:re,job:T(e)})]})}},{title:r(`Show this log beside the others
并排显示此日志`),head:t(yo,{children:r(`Show this log beside the others
并排显示此日志`)}),width:48,cell:w=>kt(w)&&!a.includes(w)&&t("a",{class:"button icon-button plain pin",onClick:Hn,href:Vn([...a.slice(0,oa-1),w]),"aria-label":r(`Show this log beside the others
并排显示此日志`),title:r(`Show this log beside the others
并排显示此日志`),children:t(ae,{name:"split"})})}];return t(D,{label:r(`Attempts
尝试`),tall:n.length<=Ch,columns:v,rows:o,onRange:m,keyOf:({key:w})=>w,isCurrent:w=>a.includes(w),empty:r(`No task or shard matches the filter.
没有符合条件的任务或分片。`)})}var aa=["state","shard","duration","start","node"],Rh=10,Ar=({task:e})=>e.shards>1,Lr=e=>e.length>Rh||e.some(Ar);function Ph(e){let n=new Map(e.flatMap(({shard:o})=>o?.node_name?[[o.attempt.node,o.node_name]]:[]));return({attempt:o})=>o?.call?.executor??n.get(o?.node??"")??""}var Ah=new Intl.Collator("en",{numeric:!0});function Lh(e,n,o){let s=he(),a=n==="node"?[...new Set(e.map(o))].sort(Ah.compare):[],i=new Map(a.map((m,d)=>[m,m?d:a.length])),l={shard:()=>0,state:({result:m})=>wt(m),duration:({attempt:m})=>m&&(m.ended_at||!m.outcome)?-rn(m,s):0,start:({attempt:m})=>O(m?.started_at)||Number.MAX_SAFE_INTEGER,node:m=>i.get(o(m))??0}[n];return e.map(m=>({one:m,rank:l(m)})).sort((m,d)=>m.rank-d.rank).map(({one:m})=>m)}function gm(e,{state:n,task:o,words:s,order:a}){let i=co(s),l=Ph(e),c=d=>`${d.name} ${d.shard&&Ar(d)?d.shard.shard:""} ${l(d)}`,m=e.filter(d=>!o||d.task.name===o).filter(d=>!n||d.counts&&d.result===n).filter(d=>i.length===0||An(c(d),i));return Lh(m,a,l)}function Nr(e){let n=new Map;for(let{result:s}of e.filter(a=>a.counts))n.set(s,(n.get(s)??0)+1);let o=s=>s==="succeeded"?-1:wt(s);return[...n].sort(([s],[a])=>o(s)-o(a))}z(["By node","按节点"],["By start time","按开始时间"],["By task and shard","按任务和分片"],["Failures first","失败优先"],["Longest first","耗时最长优先"]);var Nh={state:"Failures first",shard:"By task and shard",duration:"Longest first",start:"By start time",node:"By node"};function Oh({tries:e,order:n,rows:o}){return t(me,{children:[t(gt,{name:"q",label:r(`Task, shard or node
任务、分片或节点`),main:!0}),t(Je,{name:"state",label:r(`State
状态`),all:r(`Any state
所有状态`),words:Nr(e).map(([s])=>s)}),t("select",{name:"sort","aria-label":r(`Order
排序`),value:n,onChange:s=>W(N({sort:s.currentTarget.value})),children:aa.map(s=>t("option",{value:s,children:r(Nh[s])},s))}),t(Ne,{name:"of",label:r(`Task
任务`)}),t("small",{role:"status",children:o<e.length&&r(`Rows: {rows} of {all}
{rows} / {all} 行`,{rows:o,all:e.length})})]})}function bm({run:e,tries:n,shown:o}){let s=Lr(n),[a,i,l]=[h("state"),h("of"),h("q")],c=aa.find(y=>y===h("sort"))??(s?"state":"shard"),m=pe(()=>gm(n,{state:a,task:i,words:l,order:c}),[n,a,i,l,c]),d=H(null),u=JSON.stringify([a,i,l,c]),p=H(u);return ue(()=>{p.current!==u&&d.current?.querySelector(".table")?.scrollTo(0,0),p.current=u},[u]),t("div",{ref:d,children:[(s||m.length<n.length)&&t(Oh,{tries:n,order:c,rows:m.length}),t(hm,{run:e,tries:n,rows:m,order:s?c:void 0,shown:o})]})}var Un=20,ym=e=>e.slice(0,Un).join(", ")+(e.length>Un?", …":"");function $h({task:e,shards:n,run_id:o,for:s}){return`${(e&&n?r(`{n} shard of {task}|{n} shards of {task}
{task} 的 {n} 个分片`,{n,task:e}):e)??r(`steps that could not be checked
无法检查的步骤`)} (${s??o})`}var wm=e=>ym(Object.values(e.unstarted??{}).flat().map($h));function jh({plan:e}){let n=(...o)=>ym(e.tasks.filter(({action:s})=>o.includes(s)).map(({name:s})=>s));return t(ne,{rows:[[r(`Kept
保留`),n("keep")],[r(`Marked as done
标记为完成`),n("mark_done")],[r(`Passed without running
未运行即跳过`),wm(e)],[r(`Will run
将运行`),n("continue","repeat","add")],[r(`Skipped or removed
跳过或移除`),n("skip","remove")],[r(`New workspace
新工作区`),e.new_workspace]]})}async function Fh(e,n){let o=s=>M("POST",fe(e.id,"/retry/plan"),s);try{return t(jh,{plan:await o(n)})}catch(s){if(Q(s).status!==409||!n.mark_done||n.mark_unstarted)throw s;let a=await o({...n,mark_unstarted:!0}).then(wm,()=>"");if(!a)throw s;return t(k,{tone:"warn",children:r(`These steps never ran: {steps}. To run them, retry each called run, where you can mark the failed step as done, and then retry this run. To pass them without running, select the option above.
以下步骤从未运行：{steps}。若要运行它们，请先重试各个被调用的运行（可在其中将失败的步骤标记为完成），再重试本次运行。若要直接跳过，请勾选上方的选项。`,{steps:a})})}}function Eh({run:{tasks:e=[],cancelling:n}}){let o=["failed","cancelled","upstream_failed"].flatMap(a=>e.filter(i=>i.state===a&&i.wait_driver!=="approval"));if(o.length===0)return null;let s=r(`Mark as done, if you have done the work by hand
将已手动处理的任务标记为完成`);return t("div",{class:"field",role:"group","aria-label":s,children:[s,t("div",{class:"spaced",children:[o.slice(0,Un).map(({name:a,shards:i,state:l})=>t(Re,{name:"done",value:a,label:i<=1?a:l==="failed"&&!n?r(`{task} (its failed shards)
{task}（失败的分片）`,{task:a}):r(`{task} (all {n} shards; with max_failures, only those that started)
{task}（全部 {n} 个分片；设置了 max_failures 时仅限已启动的分片）`,{task:a,n:i})},a)),o.length>Un&&r(`and {n} more
另有 {n} 项`,{n:o.length-Un})]}),o.some(a=>a.wait_driver==="job")&&t(Re,{name:"unstarted",label:r(`In the called runs, also pass the steps that never ran
同时跳过被调用运行中从未运行的步骤`)})]})}var Dh=e=>t("p",{children:r(`The run continues with version {to} instead of {from}.
此运行将使用版本 {to} 继续，而不是版本 {from}。`,{to:e.current_version??0,from:e.version})});function vm({run:e}){let{job:n,version:o,current_version:s}=e,a=e.changed_jobs??(s?[{job:n,version:o,current_version:s}]:[]);if(a.length===0)return null;let i=ot(e)?r(`Continue with the current version
用当前版本继续`):r(`Retry with the current version
用当前版本重试`);return t(k,{tone:"warn",children:[t(Jr,{jobs:a}),t("p",{children:r(`This uses the old version. To use the current one, choose “{action}” instead.
此操作使用旧版本。如需使用当前版本，请改选“{action}”。`,{action:i})})]})}function ia(e,n){let o=ei(e)&&(!n||!!e.changed_jobs),s=e.tasks?.filter(({state:c})=>c==="succeeded")??[],a=c=>({update:n,from_tasks:[I(c,"from")].filter(Boolean),mark_done:c.has("done")?c.getAll("done"):void 0,mark_unstarted:c.has("done")&&c.has("unstarted")||void 0}),i=c=>Fh(e,a(c)),l=c=>M("POST",fe(e.id,"/retry"),a(c));return{verb:n?r(`Retry with the current version
用当前版本重试`):r(`Retry
重试`),icon:"retry",body:t(f,{children:[t(ti,{}),n?t(Jr,{jobs:e.changed_jobs??[]}):t(vm,{run:e}),s.length>0&&t(le,{name:"from",label:r(`Also repeat a successful task and all tasks after it
同时重新运行一个已成功的任务及其下游任务`),options:[["",r(`(none)
（无）`)],...s.map(({name:c})=>[c,c])]}),t(Eh,{run:e}),t(Tt,{dryRun:i})]}),targets:o?[{...vo(e,""),perform:l}]:[]}}var km=e=>({verb:r(`Continue with the current version
用当前版本继续`),icon:"retry",body:Dh(e),targets:ot(e)&&e.current_version?[vo(e,"/update")]:[]});function xm(e){let n=e.tasks?.filter(a=>a.failed>0&&!a.marked_done)??[],o=async a=>{let i=I(a,"task"),l=n.find(({name:m})=>m===i)?.items,c=nt(a,"shards").map(m=>{let d=/^\d+$/.test(m)?Number(m):l?.find(({name:u})=>u===m)?.shard;if(d===void 0)throw new Se(r(`Task {task} has no shard named {shard}.
任务 {task} 没有名为 {shard} 的分片。`,{task:i,shard:m}));return d});await M("POST",fe(e.id,`/tasks/${encodeURIComponent(i)}/retry`),{shards:c})},s=n.some(a=>a.shards>1);return{verb:r(`Retry one task
重试单个任务`),icon:"retry",body:t(f,{children:[t("p",{children:r(`The failed shards of the task run again, followed by the tasks that depend on it.
该任务失败的分片将重新运行，随后运行其下游任务。`)}),t(vm,{run:e}),t(le,{name:"task",label:r(`Task
任务`),options:n.map(({name:a})=>[a,a])}),s&&t(B,{name:"shards",label:r(`Shards
分片`),hint:r(`Numbers or names, separated by commas. Leave empty for all failed shards.
编号或名称，用逗号分隔。留空表示所有失败的分片。`)})]}),targets:n.length>0&&(e.tasks_total>1||s)?[{...vo(e,""),perform:o}]:[]}}var la=4;function Tm({tries:e,task:n}){let o=se.value==="zh"?"，":", ",s=n&&!n.marked_done&&n.state!=="skipped"?n.shards-(n.items?.length??0):0;return t("span",{class:"counts",children:[Nr(e).map(([a,i],l)=>t(f,{children:[l>0&&o,t("a",{class:Ie(a).tone,href:N({state:a,of:n?.name,q:null,view:null}),"aria-current":h("state")===a&&h("of")===(n?.name??"")||void 0,children:[A(i)," ",L(a)]})]},a)),s>0&&`${o}${A(s)} ${L("not_started")}`]})}function _m({tries:e}){let n=[...new Set(e.filter(a=>a.shard&&Ar(a)).map(({task:a})=>a))],o=n.sort((a,i)=>wt(a.state)-wt(i.state)).slice(0,la),s=e.some(({task:a})=>a!==o[0]);return t("ul",{class:"run-summary",children:[s&&t("li",{children:[o.length>0&&t("span",{class:"muted",children:r(`All tasks and shards
所有任务和分片`)}),t(Tm,{tries:e})]}),o.map(a=>t("li",{children:[t("span",{class:"muted",children:a.name}),t(Tm,{tries:e.filter(i=>i.task===a),task:a}),t("small",{children:a.duration?U(Le(a.duration)):a.started_at&&t(Ye,{run:a})})]},a.name)),n.length>la&&t("li",{class:"muted",children:r(`and {n} more
另有 {n} 项`,{n:n.length-la})})]})}var ca=20;function Ih({run:e}){let n=Object.entries(e.task_last_success??{});return t("span",{class:"spaced",children:[n.slice(0,ca).map(([o,s])=>t("span",{class:"tag",children:[o,": ",s?t(S,{at:s,job:T(e)}):r(`none yet
暂无`)]},o)),n.length>ca&&r(`and {n} more
另有 {n} 项`,{n:n.length-ca})]})}function Mh({run:e}){let n=T(e);return t(ne,{rows:[[r(`Run
运行`),t("span",{class:"mono",children:e.id})],[r(`Command
命令`),e.command&&t("code",{class:"command-line",children:e.command})],[r(`Namespace
命名空间`),e.command&&e.namespace],[r(`Version
版本`),ra(e)&&t("a",{href:Fe(n,"source",{version:e.version}),children:e.version})],[r(`Trigger
触发方式`),L(e.trigger)],[r(`Started by
发起者`),e.started_by&&Nn(e)],[r(`Requested by
请求人`),e.requested_by?.map(Ae).join(", ")],[r(`Chosen nodes
所选节点`),e.selection&&qs(e.selection)],[r(`Tasks on other nodes
在其他节点上运行的任务`),e.selection?.elsewhere?.join(", ")],[r(`Approved by
批准者`),e.approved_by?.join(", ")],[e.caller?r(`Called by
调用方`):r(`Upstream run
上游运行`),e.upstream_run_id&&t(X,{id:e.upstream_run_id})],[r(`Due
计划时间`),t(S,{at:Mt(e),job:n})],[r(`Time (run.time)
时间（run.time）`),e.run_time&&t(S,{at:e.run_time,job:n})],[r(`Previous success (run.last_success)
上次成功（run.last_success）`),e.last_success&&t(S,{at:e.last_success,job:n})],[r(`Previous success of each task (run.task_last_success)
各任务的上次成功（run.task_last_success）`),e.task_last_success&&t(Ih,{run:e})],[r(`Started
开始时间`),t(S,{at:e.started_at,job:n})],[r(`Duration
耗时`),t(Ye,{run:e})],[r(`Tasks finished
已结束任务`),e.tasks_total>1&&`${A(e.tasks_done)} / ${A(e.tasks_total)}`],[r(`Workspace
工作区`),e.workspace_node&&t(_t,{names:[e.workspace_node]})],[r(`Parameters
参数`),e.params&&t(ct,{of:e.params})],[r(`Archived
已归档`),e.archived&&r(`The run can be read, but not retried.
此运行可以查看，但无法重试。`)]]})}function Jh({run:e}){let n=fe(e.id,"/why",{lang:se.value}),o=x(Ee(e.namespace)?null:n,{on:["run"],run:e.id,every:ot(e)?2e3:void 0}).data;if(!o?.cause||ot(e)&&e.tasks?.some(i=>i.name===o.cause?.task&&zs(i)))return null;let s=e.state==="succeeded"&&o.cause.kind!=="slow",a=se.value==="zh"&&!o.untranslated?.some(({cause:i})=>i.text===o.cause?.text);return t(k,{tone:Ie(e.state).tone==="good"||e.delayed_until?"info":"warn",children:[t("details",{children:[t("summary",{children:[t(E,{cause:a?void 0:o.cause,text:o.cause.text,job:T(e),frame:s?Ha:void 0}),e.error_line&&t("code",{class:"error-line",children:e.error_line})]}),t(yn,{why:o,job:T(e)})]}),t(Va,{of:e,job:T(e)})]})}function Bh({run:e}){let n=e.tasks?.filter(o=>o.marked_done)??[];return n.length===0?null:t(k,{tone:"info",children:n.map(({name:o,marked_done:s})=>t("p",{class:"spaced",children:[t("strong",{children:o}),t("span",{children:s?.by?r(`Marked as done by {name}
由 {name} 标记为完成`,{name:Ae(s.by)}):r(`Marked as done
标记为完成`)}),t(S,{at:s?.at,job:T(e)})]},o))})}function qh({run:e}){let n=pe(()=>Sr(e),[e]),{shown:o,newer:s}=dm(e,n),a=h("view")==="graph"?"graph":"attempts",i=[["attempts",r(`Attempts
尝试`)],["graph",r(`Graph
依赖图`)]],l=e.tasks_total>1&&t(qe,{label:r(`Tasks
任务`),value:a,options:i,onChange:c=>W(N({view:c}))});return t(f,{children:[t(Mh,{run:e}),e.late_result&&t(k,{tone:e.late_result.counted?"info":"warn",children:r(`Late result: {text}
迟到的结果：{text}`,{text:e.late_result.text})}),e.side&&t(k,{tone:"info",children:Hs()}),t(Bh,{run:e}),t(Jh,{run:e}),Ee(e.namespace)&&e.state!=="succeeded"&&(e.failure??e.reason)&&t(k,{tone:"warn",children:t(Ct,{of:e,job:T(e)})}),t(kr,{run:e}),t(P,{title:r(`Tasks
任务`),actions:l,class:"attempts",children:[Lr(n)&&t(_m,{tries:n}),a==="graph"?t(fr,{tasks:e.tasks?.map(Fs)??[],shape:`${e.id} ${e.version}`,linkOf:({name:c})=>N({task:c,shard:null,attempt:null,line:null}),current:o[0]?.task.name}):t(bm,{run:e,tries:n,shown:o})]}),t(pm,{run:e,shown:o,newer:s})]})}function zh({id:e}){let n=x(fe(e,"",{no_output:!0}),s=>({on:["run"],run:s?.id,every:s&&ot(s)&&!s.delayed_until?700:void 0})),o=n.data;return t(j,{title:o?.command?r(`Run of a command
命令的运行`):o?r(`Run of {job}
{job} 的运行`,{job:V(T(o))}):r(`Run {id}
运行 {id}`,{id:e}),heading:o&&!o.command?t(f,{children:[t(Xe,{id:T(o)})," ",t("span",{class:"muted",children:"/"})," ",r(`Run
运行`)]}):void 0,fill:!0,zone:Z(o&&T(o)),aside:o&&t(Ws,{run:o}),actions:o&&!o.archived&&t(f,{children:[!o.command&&t(f,{children:[t(F,{primary:!0,action:ia(o,!!o.changed_jobs),shortcut:"r"}),o.changed_jobs&&t(F,{action:ia(o,!1)}),t(F,{action:xm(o)}),t(F,{action:km(o)})]}),t(F,{action:ko([o])})]}),children:[t(q,{of:n,children:s=>t(qh,{run:s},se.value)}),n.error?.status===404&&!Ee()&&t("p",{children:[r(`A skipped time has no run, and an old run may no longer be kept. The ledger may still show the outcome.
跳过的时间没有运行，较早的运行也可能已不再保留。台账中可能仍有其结果。`)," ",t("a",{href:"/ui/ledger",children:r(`Ledger
台账`)})]})]})}var Cm=({job:e},n)=>Fe(T(e),"trends",{range:h("range"),task:n}),Wh=()=>[{title:r(`Task
任务`),share:18,cell:e=>t("a",{href:Cm(e,e.task),title:e.task,children:e.task})},{title:r(`Difference
变化`),width:230,sorted:"descending",cell:({change:e})=>t(Jn,{of:e})},{title:r(`Job
作业`),cell:e=>t("a",{class:"name trend-job",href:Cm(e),title:T(e.job),children:t(Pe,{id:T(e.job)})})},{title:r(`At first
最初耗时`),width:100,show:"minor",cell:({change:e})=>t(vt,{of:e.before})},{title:r(`Usually
通常耗时`),width:100,show:"minor",cell:({change:e})=>t(vt,{of:e.usual})}];function Hh({report:e}){let{tasks:n,total:o,skipped_jobs:s}=e,a=[s&&r(`{n} job was not examined in time. Filter to include it.|{n} jobs were not examined in time. Filter to include them.
有 {n} 个作业未能在时限内检查。请缩小筛选范围。`,{n:s}),e.more_tasks&&r(`A job has so many tasks that some were not examined.
某个作业的任务过多，部分任务未检查。`),o>n.length&&r(`These are the largest {n} of {total} slowdowns. Filter to see the others.
共有 {total} 个任务变慢，这里是变慢最多的 {n} 个。筛选后可查看其余任务。`,{n:n.length,total:o})].filter(Boolean);return a.length>0?t(k,{tone:"warn",children:a.join(" ")}):null}function Vh(){let e=C("/v1/slowdowns",{...Be(),...br(Z())}),n=x(e,{every:5*ro}),o=n.data;return t(j,{title:r(`Trends
趋势`),aside:t("span",{class:"muted",children:r(`Tasks that have become slower
变慢的任务`)}),fill:!0,children:[t(me,{children:[t(mt,{}),t(yr,{})]}),t(ie,{of:n}),t(ge,{of:o}),o&&t(Hh,{report:o}),(o??!n.error)&&t(D,{main:!0,label:r(`Tasks that have become slower
变慢的任务`),columns:Wh(),rows:o?.tasks,outdated:n.of!==e,keyOf:({job:s,task:a})=>`${T(s)} ${a}`,empty:r(`No task of {n} job has become slower.|No task of {n} jobs has become slower.
{n} 个作业中没有任务变慢。`,{n:o?.jobs??0})}),t(hr,{})]})}var ma=["waiting","running"];function Uh(){let e=ma.filter(n=>n===h("state"));return t(j,{title:r(`Current tasks
当前任务`),fill:!0,children:[t(me,{children:[t(mt,{}),t(Je,{name:"state",label:r(`State
状态`),all:r(`Any state
所有状态`),words:ma})]}),t(di,{main:!0,answer:li({...Be(),limit:ci}),states:e.length>0?e:ma})]})}export{kd as Apply,Sd as Audit,$d as Autoscale,qd as Calendar,Bd as Calendars,Dd as Cron,Xd as Events,ru as Executors,lu as Failures,Du as Form,uf as Job,Sf as Ledger,Df as MyJobs,Kf as Node,Vf as Nodes,Vd as Pool,Hd as Pools,Ym as Receivers,zh as Run,Nf as Runs,Om as Secrets,rd as Silences,Vh as Slowdowns,Uh as Tasks,qm as Tokens};
