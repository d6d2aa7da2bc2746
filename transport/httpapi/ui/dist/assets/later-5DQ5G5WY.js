import{$ as pa,$a as Qt,A as Vt,Ab as ao,B as ma,Ba as Sr,C as Ne,Ca as P,D as ot,Da as eo,Db as he,E as kr,Ea as to,Eb as Kt,F as _e,Fb as I,G as dt,Gb as io,H as da,Hb as Na,I as G,Ia as xa,Ja as Nt,Jb as Oa,K as E,Ka as le,Kb as lo,L as R,La as pt,M as B,Ma as je,N as ua,Na as Pe,Nb as Je,O as k,Oa as vn,Ob as $a,P as ue,Pa as Ta,Pb as pe,Q as ve,Qa as st,Qb as Ea,R as M,Ra as De,Rb as jt,S as ae,Sa as Ot,Sb as Fa,T as rt,Ta as $t,Tb as co,U as We,Ua as Ca,Ub as ja,Va as Et,Vb as Pr,W as Qn,Wa as V,Wb as Yt,X as j,Xa as ft,Xb as mo,Ya as O,Yb as Da,Z as Lt,Za as ke,Zb as Ia,_ as q,_a as S,_b as Ma,a as ye,aa as Xn,ab as Ie,ac as Ja,b as zn,ba as Ut,bb as Xt,bc as Ba,cb as He,cc as qa,d as oa,da as T,db as no,dc as za,e as ra,eb as _r,ec as Wa,f as sa,fa as xr,fb as te,fc as Ha,g as aa,gb as wt,gc as Va,ha as Zn,hb as oo,ia as Q,ib as Ve,ic as kt,ja as Te,jb as Zt,ka as ie,kb as Sa,l as vr,la as Tr,lb as at,m as ia,ma as Cr,mb as Me,n as Wn,na as Gt,nb as kn,oa as ut,ob as ro,p as yt,pa as Kn,pb as _a,q as Fe,qa as fa,qb as F,r as Hn,ra as ha,rb as Pa,s as Vn,sa as ga,sb as vt,t,ta as ba,tb as Ra,u as se,ua as ya,ub as Aa,v as Un,va as wa,vb as La,wa as va,wb as Ft,x as Gn,xa as ka,y as la,ya as Oe,yb as so,z as ca,za as Yn}from"./chunk-HDBYWS4A.js";import{$ as be,A as r,B as L,C as x,D as Ce,E as Y,F as _,G as ee,H as Le,I as xe,J as nt,K as bn,L as yn,M as Jn,N as qt,O as Bn,P as zt,Q as na,T as Wt,U as g,V as Ht,W as we,X as N,Y as W,Z as Se,aa as H,b as f,d as Ks,ea as qn,fa as wn,g as C,ga as D,h as K,i as me,j as z,k as Ys,l as de,m as Dn,o as In,p as ea,r as Mn,s as At,u as ta,v as J,w as fe,z as A}from"./chunk-5HQCYUPI.js";import{a as em,b as tm}from"./chunk-SQE76S5B.js";var al=em(($0,sl)=>{"use strict";var Tt=[[{color:"0, 0, 0",class:"ansi-black"},{color:"187, 0, 0",class:"ansi-red"},{color:"0, 187, 0",class:"ansi-green"},{color:"187, 187, 0",class:"ansi-yellow"},{color:"0, 0, 187",class:"ansi-blue"},{color:"187, 0, 187",class:"ansi-magenta"},{color:"0, 187, 187",class:"ansi-cyan"},{color:"255,255,255",class:"ansi-white"}],[{color:"85, 85, 85",class:"ansi-bright-black"},{color:"255, 85, 85",class:"ansi-bright-red"},{color:"0, 255, 0",class:"ansi-bright-green"},{color:"255, 255, 85",class:"ansi-bright-yellow"},{color:"85, 85, 255",class:"ansi-bright-blue"},{color:"255, 85, 255",class:"ansi-bright-magenta"},{color:"85, 255, 255",class:"ansi-bright-cyan"},{color:"255, 255, 255",class:"ansi-bright-white"}]],uu=/(https?:\/\/(?:[A-Za-z0-9#;/?:@=+$',_.!~*()[\]-]|&amp;|%[A-Fa-f0-9]{2})+)/gm,ns=class e{static escapeForHtml(n){return new e().escapeForHtml(n)}static linkify(n){return new e().linkify(n)}static ansiToHtml(n,o){return new e().ansiToHtml(n,o)}static ansiToJson(n,o){return new e().ansiToJson(n,o)}static ansiToText(n,o){return new e().ansiToText(n,o)}constructor(){this.fg=this.bg=this.fg_truecolor=this.bg_truecolor=this.link=null,this.bright=0,this.decorations=[]}setupPalette(){this.PALETTE_COLORS=[];for(let c=0;c<2;++c)for(let m=0;m<8;++m)this.PALETTE_COLORS.push(Tt[c][m].color);let n=[0,95,135,175,215,255],o=(c,m,d)=>n[c]+", "+n[m]+", "+n[d],s,a,i;for(let c=0;c<6;++c)for(let m=0;m<6;++m)for(let d=0;d<6;++d)this.PALETTE_COLORS.push(o(c,m,d));let l=8;for(let c=0;c<24;++c,l+=10)this.PALETTE_COLORS.push(l+", "+l+", "+l)}escapeForHtml(n){return n.replace(/[&<>\"]/gm,o=>o=="&"?"&amp;":o=='"'?"&quot;":o=="<"?"&lt;":o==">"?"&gt;":"")}linkify(n){return n.replace(uu,o=>`<a href="${o}">${o}</a>`)}ansiToHtml(n,o){return this.process(n,o,!0)}ansiToJson(n,o){return o=o||{},o.json=!0,o.clearLine=!1,this.process(n,o,!0)}ansiToText(n,o){return this.process(n,{hyperlinks:!!(o&&o.hyperlinks)},!1)}process(n,o,s){let a=this;o==null&&(o={});let i=n.split(o.hyperlinks?/\033\[|(?=\033\]8;)/:/\033\[/),l=i.shift();o.hyperlinks&&/^\033\]8;/.test(l)&&(i.unshift(l),l=""),o.clearLine=/\r/.test(n);let c=i.map(m=>this.processChunk(m,o,s));if(o&&o.json){let m=a.processChunkJson("",o);return m.content=l,m.clearLine=o.clearLine,c.unshift(m),o.remove_empty&&(c=c.filter(d=>!d.isEmpty())),c}else c.unshift(l);return c.join("")}processChunkJson(n,o,s){o=typeof o>"u"?{}:o;let a=o.use_classes=typeof o.use_classes<"u"&&o.use_classes,i=o.key=a?"class":"color",l={content:n,fg:null,bg:null,fg_truecolor:null,bg_truecolor:null,isInverted:!1,clearLine:o.clearLine,decoration:null,decorations:[],was_processed:!1,isEmpty:()=>!l.content};o.hyperlinks&&(l.link=null);let c=n.match(/^([!\x3c-\x3f]*)([\d;]*)([\x20-\x2c]*[\x40-\x7e])([\s\S]*)/m),m=o.hyperlinks&&n.match(/^\x1B\]8;[^;\x07\x1B]*;([^\x07\x1B]*)(?:\x07|\x1B\\)([\s\S]*)/);if(m&&(c=[n,"","","m",m[2]]),!c)return l;let d=l.content=c[4],u=m?[]:c[2].split(";");if(c[1]!==""||c[3]!=="m"||!s)return l;let p=this;for(m&&(p.link=m[1]||null);u.length>0;){let h=u.shift(),b=parseInt(h);if(isNaN(b)||b===0)p.fg=p.bg=null,p.decorations=[];else if(b===1)p.addDecoration("bold");else if(b===2)p.addDecoration("dim");else if(b===3)p.addDecoration("italic");else if(b===4)p.addDecoration("underline");else if(b===5)p.addDecoration("blink");else if(b===7)p.addDecoration("reverse");else if(b===8)p.addDecoration("hidden");else if(b===9)p.addDecoration("strikethrough");else if(b===21)p.removeDecoration("bold");else if(b===22)p.removeDecoration("bold"),p.removeDecoration("dim");else if(b===23)p.removeDecoration("italic");else if(b===24)p.removeDecoration("underline");else if(b===25)p.removeDecoration("blink");else if(b===27)p.removeDecoration("reverse");else if(b===28)p.removeDecoration("hidden");else if(b===29)p.removeDecoration("strikethrough");else if(b===39)p.fg=null;else if(b===49)p.bg=null;else if(b>=30&&b<38)p.fg=Tt[0][b%10][i];else if(b>=90&&b<98)p.fg=Tt[1][b%10][i];else if(b>=40&&b<48)p.bg=Tt[0][b%10][i];else if(b>=100&&b<108)p.bg=Tt[1][b%10][i];else if(b===38||b===48){let y=b===38;if(u.length>=1){let v=u.shift();if(v==="5"&&u.length>=1){let w=parseInt(u.shift());if(w>=0&&w<=255)if(!a)this.PALETTE_COLORS||p.setupPalette(),y?p.fg=this.PALETTE_COLORS[w]:p.bg=this.PALETTE_COLORS[w];else{let $=w>=16?"ansi-palette-"+w:Tt[w>7?1:0][w%8].class;y?p.fg=$:p.bg=$}}else if(v==="2"&&u.length>=3){let w=parseInt(u.shift()),$=parseInt(u.shift()),ne=parseInt(u.shift());if(w>=0&&w<=255&&$>=0&&$<=255&&ne>=0&&ne<=255){let re=w+", "+$+", "+ne;a?y?(p.fg="ansi-truecolor",p.fg_truecolor=re):(p.bg="ansi-truecolor",p.bg_truecolor=re):y?p.fg=re:p.bg=re}}}}}if(p.fg!=="ansi-truecolor"&&(p.fg_truecolor=null),p.bg!=="ansi-truecolor"&&(p.bg_truecolor=null),p.fg===null&&p.bg===null&&p.decorations.length===0&&p.link===null)return l;{let h=[],b=[],y={};return l.fg=p.fg,l.bg=p.bg,l.fg_truecolor=p.fg_truecolor,l.bg_truecolor=p.bg_truecolor,l.decorations=p.decorations,l.decoration=p.decorations.slice(-1).pop()||null,o.hyperlinks&&(l.link=p.link),l.was_processed=!0,l}}processChunk(n,o,s){o=o||{};let a=this.processChunkJson(n,o,s),i=o.use_classes;if(a.decorations=a.decorations.filter(h=>{if(h==="reverse"){a.fg||(a.fg=Tt[0][7][i?"class":"color"]),a.bg||(a.bg=Tt[0][0][i?"class":"color"]);let b=a.fg;a.fg=a.bg,a.bg=b;let y=a.fg_truecolor;return a.fg_truecolor=a.bg_truecolor,a.bg_truecolor=y,a.isInverted=!0,!1}return!0}),o.json)return a;if(a.isEmpty())return"";if(!a.was_processed)return a.content;let l=[],c=[],m=[],d={},u=h=>{let b=[],y;for(y in h)h.hasOwnProperty(y)&&b.push("data-"+y+'="'+this.escapeForHtml(h[y])+'"');return b.length>0?" "+b.join(" "):""};a.isInverted&&(d["ansi-is-inverted"]="true"),a.fg&&(i?(l.push(a.fg+"-fg"),a.fg_truecolor!==null&&(d["ansi-truecolor-fg"]=a.fg_truecolor,a.fg_truecolor=null)):l.push("color:rgb("+a.fg+")")),a.bg&&(i?(l.push(a.bg+"-bg"),a.bg_truecolor!==null&&(d["ansi-truecolor-bg"]=a.bg_truecolor,a.bg_truecolor=null)):l.push("background-color:rgb("+a.bg+")")),a.decorations.forEach(h=>{if(i){c.push("ansi-"+h);return}h==="bold"?c.push("font-weight:bold"):h==="dim"?c.push("opacity:0.5"):h==="italic"?c.push("font-style:italic"):h==="hidden"?c.push("visibility:hidden"):h==="strikethrough"?m.push("line-through"):m.push(h)}),m.length&&c.push("text-decoration:"+m.join(" "));let p=a.content;return(!a.link||l.length||c.length||Object.keys(d).length)&&(i?p='<span class="'+l.concat(c).join(" ")+'"'+u(d)+">"+p+"</span>":p='<span style="'+l.concat(c).join(";")+'"'+u(d)+">"+p+"</span>"),a.link&&/^(https?|ftp|mailto|file):/i.test(a.link)&&(p='<a href="'+a.link.replace(/"/g,"&quot;")+'">'+p+"</a>"),p}addDecoration(n){this.decorations.indexOf(n)<0&&this.decorations.push(n)}removeDecoration(n){let o=this.decorations.indexOf(n);for(;o>=0;)this.decorations.splice(o,1),o=this.decorations.indexOf(n)}};sl.exports=ns});var Rr=200,nm=2e3;function ce(e,n,o,s="page"){let a=_(e,{...n,page_token:g(s)}),[i,l]=C({list:a,row:0}),c=Math.max(i.list===a?i.row:0,we("row")),m=Math.min((Math.floor((c+Rr/2)/Rr)+1)*Rr,nm),d=_(e,{...n,page_token:g(s),per_page:m}),u=T(d,o),p=z(a);p.current=a;let h=Dn((b,y)=>{let v=p.current;l(w=>w.list===v&&y<=w.row?w:{list:v,row:y})},[]);return{...u,rows:u.data?.items??(u.error&&[]),outdated:xr(u.of)!==xr(d),onRange:h,pageParam:s}}function om({list:{data:e}}){if(!e)return null;let n=e.next_page_token;return t("div",{class:"pager",children:[t("span",{children:n?r(`{n} rows loaded, more available
已加载 {n} 行，还有更多`,{n:e.items.length}):r(`{n} row|{n} rows
共 {n} 行`,{n:e.items.length})}),g("page")&&t("a",{href:N({page:null,row:null}),children:r(`Newest
最新`)}),n&&t("a",{href:N({page:n,row:null}),children:r(`Older
更早`)})]})}function Ua({data:e,error:n},o){return!n&&(e?.incomplete?r(`None of the stored records match.
已保存的记录中没有匹配项。`):o)}function Re({list:e,empty:n,...o}){let s=e.data?.next_page_token;return t(f,{children:[t(ue,{of:e}),t(pe,{of:e.data}),t(I,{...o,tall:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:Ua(e,n)}),(s??g(e.pageParam))&&t("div",{class:"card-foot",children:[g(e.pageParam)&&t("a",{href:N({[e.pageParam]:null}),children:r(`First page
第一页`)}),s&&t("a",{href:N({[e.pageParam]:s}),children:r(`Next page
下一页`)})]})]})}function en({list:e,empty:n,...o}){return t(f,{children:[t(ue,{of:e}),t(pe,{of:e.data}),t(I,{...o,main:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:Ua(e,n)}),t(om,{list:e})]})}var it=({children:e})=>t(le,{children:[t(Ta,{}),e]}),Ue=()=>({namespace:vn()||"*"}),tn=()=>t(Q,{name:"namespace",label:r(`Namespace
命名空间`),defaultValue:vn()||Hn(),required:!0}),nn=({id:e})=>t("strong",{class:"name",title:e,children:t(Ie,{id:e})}),lt=e=>({title:r(`Actions
操作`),head:t(io,{children:r(`Actions
操作`)}),width:180,cell:n=>t("span",{class:"row-actions",children:e(n).map(o=>t(j,{action:o},o.verb))})});var uo=e=>e.replace(/^\uFEFF/,"").replace(/\r?\n?$/,"");J(["off","已关闭"]);var Qa=(e,n,o=!1)=>_(`/v1/secrets/${encodeURIComponent(n)}`,{namespace:e,force:o}),Ga=e=>({verb:e?r(`Replace
替换`):r(`Set a secret
设置机密`),icon:e?void 0:"plus",body:t(f,{children:[!e&&t(f,{children:[t(Q,{name:"name",label:r(`Name
名称`),required:!0,autofocus:!0,hint:r(`A secret with the same name is replaced.
同名机密将被替换。`)}),t(tn,{})]}),t("label",{class:"field",children:[r(`Value
值`),t("textarea",{class:"masked",name:"value",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1}),t("small",{children:r(`The value may have several lines. One line break at its end is removed.
值可以有多行，末尾的一个换行符会被去掉。`)})]})]}),targets:[{name:e?Y(x(e)):"",requires:{to:"change secrets",namespace:e?.namespace},perform:n=>D("PUT",Qa(e?.namespace??q(n,"namespace").trim(),e?.name??q(n,"name").trim()),{value:uo(q(n,"value"))})}]}),rm=e=>({verb:r(`Delete
删除`),dangerous:!0,body:t(Te,{name:"force",label:r(`Delete it even if jobs or receivers use it. They will then fail.
即使有作业或接收方在使用也删除，它们随后将会失败。`)}),targets:[{name:Y(x(e)),requires:{to:"change secrets",namespace:e.namespace},perform:n=>D("DELETE",Qa(e.namespace,e.name,n.has("force")))}]});function sm(){let e=ce("/v1/secrets",{...Ue(),name:g("name")},{on:["audit"]}),n=location.protocol==="https:",o=T(n?null:"/v1/secure").data,s=n||o?.dev,a=Fe({to:"change secrets"});return t(E,{title:r(`Secrets
机密`),actions:s&&t(j,{action:Ga()}),children:[t("p",{class:"description",children:[r(`Jobs and receivers refer to secrets by name. Values are never shown.
作业和接收方通过名称引用机密。机密的值不会显示。`)," ",a]}),o&&!s&&!a&&t(k,{tone:"info",children:[r(`Setting a secret requires a key file on the nodes and an HTTPS connection. You can also run:
设置机密需要节点上有密钥文件，并使用 HTTPS 连接。也可以执行：`)," ",t("code",{children:"rota secret put NAME"})]}),t(it,{children:t(Pe,{name:"name",label:r(`Name
名称`)})}),t(Re,{label:r(`Secrets
机密`),list:e,columns:[{title:r(`Name
名称`),cell:i=>t(nn,{id:x(i)})},{title:r(`Last set
上次设置`),width:he,cell:i=>t(S,{at:i.set_at})},{title:r(`By
操作者`),cell:i=>t(F,{text:Me(i.set_by)})},lt(i=>[...s?[Ga(i)]:[],rm(i)])],keyOf:x,empty:g("name")?r(`This secret does not exist. It may have been deleted.
此机密不存在，可能已被删除。`):r(`There are no secrets.
没有机密。`)})]})}var am=/^(0|(\d+(\.\d+)?(ns|us|ms|[smhdw]))+)$/;function po(e,n,o){let s=Gt(e,n);if(!s||am.test(s))return s;throw new be(r(`{value} is not a duration. Enter a number with a unit (s, m, h, d or w), such as {example}.
{value} 不是有效的时长。请输入带单位（s、m、h、d 或 w）的数字，例如 {example}。`,{value:s,example:o}))}J(["isolated","隔离"]);var Xa="abcdefghijklmnopqrstuvwxyz234567",im=52;async function lm(e){let n=Array.from(crypto.getRandomValues(new Uint8Array(im)),i=>Xa[i%Xa.length]).join(""),o=new Uint8Array(await crypto.subtle.digest("SHA-256",new TextEncoder().encode(n))),s={name:Gt(e,"name"),role:q(e,"role"),isolated:e.has("isolated"),namespaces:ut(e,"namespaces"),as:ut(e,"as"),expires_in:po(e,"expires","90d"),digest:btoa(String.fromCharCode(...o))},a=await D("POST","/v1/tokens",s);return{...a,token:`rota_${a.pin}_${a.id}_${n}`}}function cm(){let[e,n]=C("viewer"),[o,s]=C(!1);return t(f,{children:[t(Q,{name:"name",label:r(`Name
名称`),required:!0,autofocus:!0}),t(ie,{name:"role",label:r(`Role
角色`),options:["viewer","operator","admin"].map(a=>[a,L(a)]),onChange:a=>n(a.currentTarget.value)}),e!=="admin"&&t(Te,{name:"isolated",label:r(`Isolated: it can read only its own namespaces
隔离：只能读取自己的命名空间`),checked:o,onChange:()=>s(!o)}),(e==="operator"||e==="viewer"&&o)&&t(Q,{name:"namespaces",label:r(`Namespaces
命名空间`),required:!0,hint:`${r(`Separated by commas.
用逗号分隔。`)} ${r(`* means all namespaces.
* 表示所有命名空间。`)}`}),e==="operator"&&t(Q,{name:"as",label:r(`Jobs run as
作业运行用户`),hint:r(`Users, separated by commas. Without a user, the token cannot apply or delete jobs.
用户名，用逗号分隔。未指定用户时，此令牌不能应用或删除作业。`)}),t(Q,{name:"expires",label:r(`Expires after
有效期`),placeholder:"90d",hint:`${r(`For example, 90d for 90 days or 12h for 12 hours.
例如，90d 表示 90 天，12h 表示 12 小时。`)} ${r(`Leave empty for a token that never expires.
留空则令牌永不过期。`)}`})]})}var Za=e=>({verb:r(`Create a token
创建令牌`),icon:"plus",body:t(cm,{}),targets:[{name:"",requires:{to:"administer"},perform:n=>lm(n).then(e)}]});J(["expired","已过期"],["worker","工作节点"]);var mm=({name:e,role:n})=>({verb:r(`Revoke
吊销`),dangerous:!0,body:t(f,{children:[t("p",{children:n==="worker"?r(`No more workers can join with this token. Workers that have joined keep running.
工作节点将无法再用此令牌加入。已加入的工作节点继续运行。`):r(`The token and its sessions stop working immediately. This cannot be undone.
此令牌及其会话将立即失效。此操作无法撤销。`)}),yt.value?.kind==="token"&&yt.value.name===e&&t(k,{tone:"warn",children:r(`You are signed in with this token.
你正在使用此令牌登录。`)})]}),targets:[{name:e,requires:{to:"administer"},perform:()=>D("DELETE",`/v1/tokens/${encodeURIComponent(e)}`)}]}),dm=e=>e.revoked_at?"revoked":e.expires_at&&O(e.expires_at)<=ye()?"expired":"valid",um=({role:e,isolated:n,job:o,namespaces:s,as:a})=>[L(e),n&&r(`isolated
隔离`),o&&Y(x(o)),s?.join(", "),a&&r(`as {users}
运行用户 {users}`,{users:a.join(", ")})].filter(Boolean).join(" · "),pm=()=>[{title:r(`Name
名称`),share:16,cell:({name:e})=>t(nn,{id:e})},{title:r(`State
状态`),width:110,cell:e=>t(P,{state:dm(e)})},{title:r(`Rights
权限`),cell:e=>t(F,{text:um(e)})},{title:r(`Valid until
有效期至`),width:180,show:"minor",cell:e=>t(S,{at:e.revoked_at??e.expires_at})},{title:r(`Last used
上次使用`),width:180,show:"minor",cell:e=>t(S,{at:e.last_used_at})},{title:r(`Created by
创建者`),width:180,show:"wide",cell:e=>t(F,{text:Me(e.created_by)})},{...lt(e=>e.revoked_at?[]:[mm(e)]),width:100}];function fm({token:{name:e,token:n=""},onHide:o}){let s=()=>{navigator.clipboard.writeText(n).then(()=>We(r(`Copied.
已复制。`)),()=>We(r(`The browser refused to copy. Select the token and copy it yourself.
浏览器拒绝了复制，请选中令牌手动复制。`)))};return t(k,{tone:"warn",children:t("div",{class:"stack",role:"status",children:[t("strong",{children:r(`Copy the token {name} now. It cannot be shown again.
请立即复制令牌 {name}，之后将无法再次显示。`,{name:e})}),t("code",{class:"new-token",children:n}),t("span",{class:"spaced",children:[t("button",{class:"primary",onClick:s,children:r(`Copy
复制`)}),t("button",{onClick:o,children:r(`Close
关闭`)})]})]})})}function hm(){let e=ce("/v1/tokens",{name:g("name")},{on:["audit"]}),n=T("/v1/secure").data,[o,s]=C(),a=isSecureContext&&n?.pin;return t(E,{title:r(`Tokens
令牌`),actions:a&&!o&&t(j,{action:Za(s)}),children:[n&&!n.secured&&t(k,{tone:"warn",children:[r(`This cluster is open: anyone who can reach it has full access, without a token. To change that, see:
此集群未启用安全模式：能连接到它的人无需令牌即有全部权限。如需启用，请参阅：`)," ",t("code",{children:"rota secure --help"})]}),n&&!a&&t(k,{tone:"info",children:r(`Creating a token requires a key file on the nodes and an HTTPS connection.
创建令牌需要节点上有密钥文件，并使用 HTTPS 连接。`)}),o&&t(fm,{token:o,onHide:()=>s(void 0)}),g("name")&&t(le,{children:t(Pe,{name:"name",label:r(`Name
名称`)})}),t(Re,{label:r(`Tokens
令牌`),list:e,columns:pm(),keyOf:({id:i})=>i,empty:g("name")?r(`This token no longer exists.
此令牌已不存在。`):r(`There are no tokens.
没有令牌。`)})]})}function gm(){return yt.value?Fe({to:"administer"})?t(E,{title:r(`Tokens
令牌`),children:t(k,{tone:"info",children:r(`Only an admin can see and change tokens.
只有管理员可以查看和修改令牌。`)})}):t(hm,{}):t(ve,{})}var Lr="(redacted)",bm=["url","secret","routing_key","server","from","to","username","password","command","on"];function Ar(e,n){let o=[e?.[n]??""].flat().join(", ");return o===Lr?"":o}function Ke({old:e,name:n,required:o,masked:s,hint:a,...i}){let l=e?.[n]===Lr;return t(f,{children:[t(Q,{...i,name:n,class:s&&!Ar(e,n)?"masked":void 0,spellcheck:!1,defaultValue:Ar(e,n),required:o&&!l,hint:l?r(`Leave empty to keep the stored value.
留空则保留已存储的值。`):a}),l&&!o&&t(Te,{name:`remove-${n}`,label:r(`Remove the stored value
移除已存储的值`)})]})}function fo({kind:e,old:n}){if(e==="command")return t(Ke,{old:n,name:"command",label:r(`Program
程序`),required:!0});if(e==="pagerduty")return t(Ke,{old:n,name:"routing_key",label:r(`Routing key
路由密钥`),masked:!0,required:!0});if(e==="email")return t(f,{children:[t(Ke,{old:n,name:"server",label:r(`Mail server
邮件服务器`),placeholder:"mail.example.com:587",required:!0}),t(Ke,{old:n,name:"from",label:r(`Sender
发件人`),required:!0}),t(Ke,{old:n,name:"to",label:r(`Recipients, separated by commas
收件人（用逗号分隔）`),required:!0}),t(Ke,{old:n,name:"username",label:r(`User name
用户名`)}),t(Ke,{old:n,name:"password",label:r(`Password
密码`),masked:!0})]});let o=["dingtalk","feishu","webhook"].includes(e);return t(f,{children:[t(Ke,{old:n,name:"url",label:r(`Webhook URL
Webhook 地址`),required:!0}),o&&t(Ke,{old:n,name:"secret",label:r(`Signing secret
签名密钥`),masked:!0})]})}function Ka(e,n){return n==="to"||n==="on"?ut(e,n):n==="secret"||n==="password"?uo(q(e,n)):q(e,n).trim()}function ho(e,n){let o=a=>e.has(a)&&q(e,a)!==Ar(n,a),s=bm.filter(a=>o(a)&&(n?.[a]!==Lr||Ka(e,a))||e.has(`remove-${a}`));return Object.fromEntries(s.map(a=>[a,Ka(e,a)]))}function ym({spec:e}){let n=[["en","English"],["zh","中文"]],[o,s]=C(e.language??"en");return t(f,{children:[t(Ke,{old:e,name:"on",label:r(`Events
事件`),hint:r(`Separated by commas.
用逗号分隔。`)}),t(ie,{name:"language",label:r(`Language of the messages
消息语言`),options:n,value:o,onChange:a=>s(a.currentTarget.value)})]})}function wm({path:e}){let[n,o]=C({});return K(()=>{wn(e).then(s=>o({data:s}),s=>o({error:H(s)}))},[e]),t(M,{of:n,children:s=>t(f,{children:[t("input",{type:"hidden",name:"opened",value:JSON.stringify(s)}),t("p",{children:r(`Other settings stay as they are. If a job file defines this receiver, applying that file undoes the edit.
其他设置保持不变。如果此接收方由作业文件定义，再次应用该文件会撤销本次修改。`)}),t(fo,{kind:s.spec.kind,old:s.spec}),!s.spec.every&&t(ym,{spec:s.spec})]})})}async function vm(e,n){if(!n.has("opened"))throw new be(r(`The receiver has not been loaded.
接收方尚未加载。`));let{spec:o,revision:s}=JSON.parse(q(n,"opened")),a=q(n,"language"),i=a&&a!==(o.language??"en")?a:o.language;await D("PUT",e,{revision:s,spec:{...o,...ho(n,o),language:i}})}var Ya=(e,n,o)=>({verb:r(`Edit
编辑`),body:t(wm,{path:n}),targets:[{name:e,requires:o,perform:s=>vm(n,s)}]});function km(){let[e,n]=C("slack"),o={slack:"Slack",dingtalk:r(`DingTalk
钉钉`),feishu:r(`Feishu
飞书`),wecom:r(`WeCom
企业微信`),email:r(`Email
电子邮件`),pagerduty:"PagerDuty",webhook:"Webhook"};return t(f,{children:[t(ie,{name:"kind",label:r(`Type
类型`),options:Object.entries(o),value:e,onChange:s=>n(s.currentTarget.value)}),t(fo,{kind:e},e)]})}async function xm(e,n=q(e,"namespace").trim()){let o={...ho(e),namespace:n,name:q(e,"name").trim(),kind:q(e,"kind")},s={jobs:[],receivers:[o]};if(!(await D("POST","/v1/dry-run",s)).receivers?.[0]?.created)throw new be(r(`A receiver with this name already exists. Choose another name.
已存在同名接收方，请换一个名称。`));await D("PUT","/v1/jobs",s)}var go=e=>({verb:r(`Add a receiver
添加接收方`),icon:"plus",body:t(f,{children:[t("p",{children:r(`The receiver is notified about the problems of all jobs in its namespace.
接收方会收到其命名空间内所有作业的问题通知。`)}),t(Q,{name:"name",label:r(`Name
名称`),required:!0,autofocus:!0}),e===void 0&&t(tn,{}),t(km,{})]}),targets:[{name:"",requires:{to:"apply",namespace:e},perform:n=>xm(n,e)}]});var Nr=({spec:{namespace:e="default",name:n}})=>x({namespace:e,name:n});function Tm(e){let{namespace:n,name:o}=e.spec,s=(l="")=>_(`/v1/receivers/${encodeURIComponent(o)}${l}`,{namespace:n}),a=Y(Nr(e)),i=async()=>{let{delivered:l,error:c=""}=await D("POST",s("/test"));if(!l)throw new be(r(`The test message was not delivered: {error}
测试消息未送达：{error}`,{error:c}))};return[Ya(a,s(),e.spec.every?{to:"administer"}:{to:"apply",namespace:n}),{verb:r(`Test
测试`),body:t("p",{children:r(`Sends a test message to {to}.
向 {to} 发送一条测试消息。`,{to:e.to})}),targets:[{name:a,requires:{to:"operate",namespace:n},perform:i}]},{verb:r(`Delete
删除`),dangerous:!0,body:t("p",{children:r(`The receiver gets no more notifications. It cannot be deleted while a job names it.
此接收方将不再收到通知。仍有作业引用时无法删除。`)}),targets:[{name:a,requires:{to:"apply",namespace:n},perform:()=>D("DELETE",s())}]}]}var Cm=({failures:e,withheld:n,messages:o})=>e?"failing":n?"withheld":o>0?"ok":"unused",Sm=()=>[{title:r(`Name
名称`),share:16,cell:e=>t(nn,{id:Nr(e)})},{title:r(`State
状态`),width:110,cell:e=>t(P,{state:Cm(e)})},{title:r(`Destination or error
目标地址或错误`),cell:({spec:e,to:n,failures:o,last_error:s,withheld:a})=>t(F,{text:o?s:a??`${e.kind} · ${n}`})},{title:r(`Waiting
等待中`),width:80,show:"minor",cell:({pending:e})=>A(e)},{title:r(`Last delivery
上次送达`),width:180,show:"minor",cell:e=>t(S,{at:e.sent_at})},{title:r(`Jobs
作业`),width:80,show:"wide",cell:({jobs:e})=>A(e)},{...lt(Tm),width:210}],_m=()=>[{title:r(`Time
时间`),width:180,show:"minor",cell:e=>t(S,{at:e.occurred_at})},{title:r(`Subject
对象`),share:16,cell:e=>e.job?t(He,{id:x(e)}):t(F,{text:e.subject})},{title:r(`State
状态`),width:110,cell:e=>t(P,{state:e.status})},{title:r(`Event
事件`),width:100,show:"minor",cell:e=>t(F,{text:L(e.event)})},{title:r(`Receiver
接收方`),share:14,cell:e=>t(F,{text:e.receiver??e.to})},{title:r(`Last error
最近的错误`),cell:e=>t(F,{text:e.last_error})},{title:r(`Next attempt
下次尝试`),width:180,show:"wide",cell:e=>t(S,{at:e.status==="pending"?e.next_at:null})}];function Pm(){let e={on:["notification","audit"]},n=ce("/v1/receivers",{...Ue(),name:g("name")},e),o=ce("/v1/notifications",Ue(),e,"notifications");return t(E,{title:r(`Receivers
接收方`),actions:t(j,{primary:!0,action:go()}),children:[t("p",{class:"description",children:r(`Receivers get alerts about jobs and the cluster. A receiver block in a job file defines one.
接收方接收作业和集群的告警。可在作业文件中用 receiver 块定义。`)}),t(it,{children:t(Pe,{name:"name",label:r(`Name
名称`)})}),t(Re,{label:r(`Receivers
接收方`),list:n,columns:Sm(),keyOf:Nr,empty:g("name")?r(`This receiver does not exist. It may have been deleted.
此接收方不存在，可能已被删除。`):r(`There are no receivers.
没有接收方。`)}),t(R,{title:r(`Undelivered notifications
未送达的通知`),children:t(Re,{label:r(`Undelivered notifications
未送达的通知`),list:o,columns:_m(),keyOf:({seq:s})=>String(s),empty:r(`There are no undelivered notifications.
没有未送达的通知。`)})})]})}J(["expired","已过期"]);function Rm(){let e={job:r(`Job
作业`),labels:r(`Labels
标签`),...!Fe({to:"administer"})&&{node:r(`Node
节点`)}},[n,o]=C("job");return t(f,{children:[t(ie,{name:"kind",label:r(`Silence by
静音范围`),options:Object.entries(e),onChange:s=>o(s.currentTarget.value)}),t(Q,{name:n,label:e[n]??"",required:!0,autofocus:!0,placeholder:n==="labels"?"team=data, tier=batch":void 0},n),n!=="node"&&t(tn,{})]})}var Am=e=>({namespace:q(e,"namespace").trim(),job:q(e,"job").trim(),labels:ut(e,"labels"),node:q(e,"node").trim()}),Lm=()=>({verb:r(`Create a silence
创建静音`),icon:"plus",body:t(f,{children:[t(Rm,{}),t(Da,{})]}),targets:[{name:"",requires:{to:"operate"},perform:e=>D("POST","/v1/silences",{...Am(e),...Ia(e)})}]}),Nm=()=>[{title:r(`Subject
对象`),cell:e=>t("strong",{children:t(F,{text:Ma(e)})})},{title:r(`State
状态`),width:110,show:"minor",cell:({ended:e})=>t(P,{state:e?"expired":"muted"})},{title:r(`Ends
结束时间`),width:180,cell:e=>t(S,{at:e.ends_at})},{title:r(`Reason
原因`),cell:({reason:e})=>t(F,{text:e})},{title:r(`By
操作者`),width:130,show:"minor",cell:({by:e})=>t(F,{text:e})},{title:r(`Held back
已拦截`),width:100,show:"minor",cell:({suppressed:e})=>A(e)},{...lt(e=>e.ended?[]:[{...Ja(e),verb:r(`Expire
结束`)}]),width:100}];function Om(){let e=g("ended")!=="",n=ce("/v1/silences",{...Ue(),ended:e,id:g("id")},{on:["audit","notification"],every:1e4});return t(E,{title:r(`Silences
静音`),actions:t(j,{action:Lm()}),children:[t("p",{class:"description",children:r(`A silence holds back alerts for everyone. A problem that remains when it ends is reported then.
静音期间，告警对所有人暂停发送。结束时仍存在的问题届时会发出通知。`)}),t(it,{children:[t(Te,{label:r(`Show expired silences
显示已过期的静音`),checked:e,onChange:()=>W(Nt({ended:e?null:1}))}),t(Pe,{name:"id",label:"ID"})]}),t(Re,{label:r(`Silences
静音`),list:n,columns:Nm(),keyOf:({id:o})=>o,empty:g("id")?r(`This silence has ended.
此静音已结束。`):r(`There are no silences.
没有静音。`)})]})}var bo=e=>`form ${e}`,Or;function ei(e){Or=e}function ti(){let e=Or;return Or=void 0,e}function on({label:e,text:n,onChange:o,diagnostics:s,reveal:a}){let i=z(null),[l,c]=C(),m=z({label:e,text:n,onChange:o});m.current={label:e,text:n,onChange:o},K(()=>{let u;return import("./codeview-G3TFBGJX.js").then(({CodeView:p})=>{let{label:h,text:b,onChange:y}=m.current,v=y&&(w=>m.current.onChange?.(w));i.current&&c(u=new p(i.current,h,b,v))},()=>c("failed")),()=>u?.destroy()},[]);let d=l==="failed"?void 0:l;return me(()=>d?.setText(n),[d,n]),K(()=>d?.mark(s??[]),[d,s]),K(()=>a&&d?.reveal(a),[d,a]),t(f,{children:[!l&&t(ve,{}),l==="failed"&&t(k,{tone:"bad",children:r(`This part of the page could not be loaded. Reload it.
页面的这一部分加载失败，请刷新页面。`)}),t("div",{class:"editor",ref:i,hidden:!d})]})}function ni(e){let[n,o]=e,s=n===255&&o===254?"utf-16le":n===254&&o===255?"utf-16be":"utf-8";try{let a=new TextDecoder(s,{fatal:!0}).decode(e);return a.includes("\0")?void 0:a.replace(/\r\n?/g,`
`)}catch{return}}function oi(e){let n=new Map,o=0;return e.split(/\r?\n/).forEach((s,a)=>{let[,i,l=""]=/^\s*([^\s=]+)\s*=\s?(.*)$/s.exec(s)??[];i?n.set(i,l):s.trim()&&(o||=a+1)}),{values:Object.fromEntries(n),bad:o}}async function yo(e){if(e.size>16777216)throw new be(r(`{name} is larger than 16 MiB.
{name} 超过 16 MiB。`,{name:e.name}));let n=ni(new Uint8Array(await e.arrayBuffer()));if(n===void 0)throw new be(r(`{name} is not a UTF-8 text file. Save it as UTF-8 and open it again.
{name} 不是 UTF-8 文本。请另存为 UTF-8 后重新打开。`,{name:e.name}));return n}J(["off","已关闭"]);var Em={crontab:"crontab",systemd:"systemd",dkron:"Dkron",nomad:"Nomad","xxl-job":"XXL-JOB",cronicle:"Cronicle",kubernetes:"Kubernetes"},Fm=e=>e==="crontab"||e==="systemd",ri="*";async function jm(e,n){let o=["format","node","timezone","user","smtp","kind","cron"],{format:s="",node:a,...i}=Object.fromEntries(o.map(p=>[p,q(e,p).trim()])),l=q(e,"text"),c=l.trim()?[...n,{name:s,text:l}]:n,m=a===ri?{anywhere:!0}:{node:a},{parts:d,notes:u}=await D("POST","/v1/import",{format:s,files:c,...m,...i});if(d.length>1)throw new be(r(`These jobs do not fit into one file. Import fewer, or use rota import --out.
这些作业无法放入一个文件。请分批导入，或使用 rota import --out。`));return{name:`${s}.hcl`,text:d[0]??"",notes:u}}function Dm(){let[e,n]=C(""),o=T(_("/v1/nodes",{q:e.trim()})).data,s=(o?.items??[]).filter(({status:l})=>l!=="left").map(({name:l})=>[l,l]),[a,i]=C(!1);return o?.next_page_token&&!a&&i(!0),t(f,{children:[a&&t(Q,{label:r(`Filter by name
按名称筛选`),type:"search",value:e,onInput:l=>n(l.currentTarget.value)}),t(ie,{name:"node",label:r(`Node
节点`),options:[...s,[ri,r(`Any node
任意节点`)]]},s.join())]})}function Im({format:e}){return t(f,{children:[Fm(e)&&t(Dm,{}),t(Q,{label:r(`Time zone
时区`),name:"timezone",placeholder:"UTC"}),t(Q,{label:r(`Default user
用户（条目未指定时）`),name:"user"}),t(Q,{label:r(`Mail server
邮件服务器`),name:"smtp",placeholder:"localhost:25"}),e==="crontab"&&t(f,{children:[t(ie,{name:"kind",label:r(`Crontab type
crontab 类型`),options:[["",r(`Detect automatically
按内容判断`)],["user",r(`User crontab
用户 crontab`)],["system",r(`System crontab
系统 crontab`)],["anacron","anacron"]]}),t(ie,{name:"cron",label:r(`Cron implementation
cron 程序`),options:[["",r(`Unknown
未知`)],["debian","Debian"],["cronie","cronie"]]})]})]})}function si({onImported:e,onClose:n}){let[o,s]=C("crontab"),[a,i]=C([]),[l,c]=C(!1),[m,d]=C({}),u=z(null),p=v=>d({error:H(v).message}),h=v=>{d({}),Promise.all(Array.from(v??[],async w=>({name:w.name,text:await yo(w)}))).then(w=>i($=>[...$.filter(({name:ne})=>!w.some(re=>re.name===ne)),...w]),p)},b=v=>{v.dataTransfer?.types.includes("Files")&&(v.preventDefault(),v.type==="drop"&&h(v.dataTransfer.files))},y=v=>{v.preventDefault(),d({busy:!0}),jm(new FormData(v.currentTarget),a).then(e).then(n,p)};return t(Un,{wide:!0,title:r(`Import from another scheduler
从其他调度器导入`),onClose:n,children:t("form",{class:"import",onSubmit:y,onDragOver:b,onDrop:b,children:[t("div",{class:"options",children:[t(ie,{name:"format",label:r(`Format
格式`),options:Object.entries(Em),value:o,onChange:v=>s(v.currentTarget.value)}),t(Im,{format:o})]}),t("label",{class:"field",children:[r(`Paste the text, or drop files here
粘贴文本，或将文件拖到此处`),t("textarea",{name:"text",class:"mono",wrap:"off",spellcheck:!1,onInput:v=>c(v.currentTarget.value.trim()!=="")})]}),a.length>0&&t("div",{class:"targets",children:[a.map(({name:v})=>t("span",{class:"tag",children:v},v)),t("button",{type:"button",class:"link",onClick:()=>i([]),children:r(`Remove the files
移除文件`)})]}),m.error&&t(k,{tone:"bad",children:m.error}),t("div",{class:"ends",children:[t("button",{type:"button",onClick:()=>u.current?.click(),children:r(`Open a file
打开文件`)}),t("input",{type:"file",multiple:!0,hidden:!0,ref:u,onChange:({currentTarget:v})=>{h(v.files),v.value=""}}),t("button",{type:"submit",class:"primary",disabled:m.busy===!0||!l&&a.length===0,children:r(`Open in the editor
放入编辑器`)})]})]})})}J(["leader","主节点"]);var Mm=400,Jm=1e3;async function Bm({name:e,text:n,variables:o,shadow:s},a){let{values:i,bad:l}=oi(o);if(l)throw new be(r(`Line {n} of the variables must have the form NAME=VALUE.
变量的第 {n} 行不是 NAME=VALUE 格式。`,{n:l}),400);return D("POST",_("/v1/plan",{namespace:a,with_body:!0}),{files:[{name:e,text:n}],variables:i,shadow:s})}function wo({name:e,text:n,variables:o,shadow:s},a){let[i,l]=C({answered:""}),[c,m]=C(0),d=z({busy:!1,missed:!1,took:0});K(()=>{let p=0,h=()=>{p=0,m(b=>b+1)};return ia(()=>({on:["job","pool","leader"]}),()=>p||=setTimeout(h,Math.max(Jm,pa(d.current.took))))},[]),K(()=>{if(!i.error||!Xn(i.error))return;let p=setTimeout(()=>m(h=>h+1),Ut);return()=>clearTimeout(p)},[i]);let u=JSON.stringify([e,n,o,s,a]);return K(()=>{let p=d.current,b=setTimeout(()=>{if(p.missed=p.busy)return;p.busy=!0;let y=performance.now();Bm({name:e,text:n,variables:o,shadow:s},a).then(v=>l({answered:u,plan:v}),v=>l({answered:u,error:H(v)})).finally(()=>{p.busy=!1,p.took=performance.now()-y,p.missed&&m(v=>v+1)})},Mm);return()=>clearTimeout(b)},[u,e,n,o,s,a,c]),{...i,request:u}}var ht=100,xn=({jobs:e,pools:n=[],receivers:o=[],declared:s=[]})=>e.some(a=>a.action!=="none")||[...n,...o,...s].some(({changed:a})=>a),vo=({created:e,changed:n})=>e?"create":n?"update":"none",ko=({of:e})=>e.length>ht?t(B,{children:r(`and {n} more
另有 {n} 项`,{n:e.length-ht})}):null;function ai({of:e=[]}){return t(f,{children:e.slice(0,ht).map(n=>t(k,{tone:"warn",children:n},n))})}function ii({error:e,onReveal:n}){return e.diagnostics.length===0?t(k,{tone:"bad",children:e.message}):t(f,{children:[e.diagnostics.slice(0,ht).map((o,s)=>t(k,{tone:"bad",children:[o.line>0&&t("button",{class:"link place",onClick:()=>n(o),children:[o.file,":",o.line,":",o.column]})," ",t("strong",{lang:"en",children:o.summary}),t("p",{lang:"en",children:o.detail})]},s)),t(ko,{of:e.diagnostics})]})}function qm({change:e}){let n=o=>t(S,{at:o,zone:e.timezone});return t(ae,{rows:[[r(`Last run
上次运行`),n(e.last_run)],[r(`Next run before the change
变更前的下次运行`),n(e.old_next)],[r(`Next run after the change
变更后的下次运行`),n(e.new_next)],[r(`Will be recorded as missed
将记为错过`),e.missed&&n(e.missed)]]})}function zm({job:e,zone:n}){return t("section",{class:"planned",children:[t("h3",{children:[t(P,{state:e.action})," ",t(Ie,{id:x(e.job)}),e.paused&&t(P,{state:"paused"}),e.shadow&&t(P,{state:"shadow"})]}),!!e.changes?.length&&t(Zn,{changes:e.changes}),e.time_change&&t(qm,{change:e.time_change}),!!e.next?.length&&t("small",{children:r(`Due next
即将触发`)}),!!e.next?.length&&t("ol",{"aria-label":r(`Due next
即将触发`),children:e.next.map(o=>t("li",{children:t(S,{at:o,zone:n})},o))})]})}function li({of:e=[]}){return t(f,{children:e.slice(0,ht).map(n=>t("section",{class:"planned",children:[t("h3",{children:[t(P,{state:vo(n)})," ",r(`Receiver {name}, {kind}
接收方 {name}（{kind}）`,{name:x(n),kind:n.kind})]}),n.attributes&&t("small",{children:n.attributes.join(", ")})]},x(n)))})}function ci({of:e=[]}){return t(f,{children:e.slice(0,ht).map(({kind:n,namespace:o,name:s="",...a})=>t("section",{class:"planned",children:t("h3",{children:[t(P,{state:vo(a)})," ",n==="calendar"?r(`Calendar {name}
日历 {name}`,{name:x({namespace:o,name:s})}):n==="executor_app"?r(`Executor app {name}
执行器应用 {name}`,{name:x({namespace:o,name:s})}):r(`Defaults for namespace {namespace}
命名空间 {namespace} 的默认值`,{namespace:o})]})},`${n} ${o}/${s}`))})}function mi({of:e}){return t("section",{class:"planned notes",children:[t("h3",{children:r(`Import notes
导入说明`)}),e.length===0&&t("p",{class:"muted",children:r(`Everything was converted.
所有内容均已转换。`)}),e.slice(0,ht).map(({file:n,line:o,level:s,message:a},i)=>t("p",{children:[t(P,{state:s})," ",t("span",{class:"mono",children:o?`${n}:${o}`:n})," ",t("span",{lang:"en",children:a})]},i)),t(ko,{of:e})]})}function xo({plan:e}){let n=({job:s})=>e.apply?.jobs?.find(({namespace:a,name:i})=>a===s.namespace&&i===s.name)?.schedules?.find(a=>a.timezone)?.timezone,o=e.jobs.toSorted((s,a)=>+(s.action==="none")-+(a.action==="none"));return t(f,{children:[t(ai,{of:e.warnings}),e.pools?.map(s=>t("section",{class:"planned",children:t("h3",{children:[t(P,{state:vo(s)})," ",r(`Pool {name}, limit {n}
资源池 {name}，上限 {n}`,{name:s.name,n:s.limit})]})},s.name)),t(li,{of:e.receivers}),t(ci,{of:e.declared}),o.slice(0,ht).map(s=>t(zm,{job:s,zone:n(s)},x(s.job))),t(ko,{of:o}),!xn(e)&&t(B,{children:r(`Nothing would change.
没有任何变更。`)})]})}function di({answer:e}){return t("div",{class:"saved",role:"status",children:[t(k,{tone:"info",children:r(`Saved.
已保存。`)}),t(ai,{of:e.warnings}),t(li,{of:e.receivers}),t(ci,{of:e.declared}),e.items.slice(0,ht).map(n=>t("section",{class:"planned",children:t("h3",{children:[t(P,{state:vo(n)})," ",t(Xt,{id:x(n.job)}),n.shadow&&t(P,{state:"shadow"}),t("span",{class:"muted",children:r(`Version {version}
版本 {version}`,{version:String(n.version)})})]})},x(n.job))),t(ko,{of:e.items})]})}var $r="(form)";async function Er(e,n){let o=await D("GET",ee(e,"",{version:n}));return o.inherits_notify&&o.spec&&(o.spec.notify=o.spec.notify?.filter(({task:s})=>s)),o}function To({apply:e},n){return D("PUT","/v1/jobs",{...e,expect:n.length>0?n:void 0})}var Tn=async e=>(await D("POST","/v1/print",{job:e})).text??"";function ui(e,n){let o=`${e} ${n}`,[s,a]=C({});return K(()=>{if(!n)return;let i=!1;return Er(e,n).then(({spec:l={}})=>Tn(l)).then(l=>i||a({data:l,of:o}),l=>i||a({error:H(l),of:o})),()=>{i=!0}},[e,n,o]),s.of===o?s:{}}function Co(e){let n=e?ee(e,"/versions"):null,{data:o,of:s}=T(n,{on:["job"],job:e});return s===n&&o?.items||[]}var Fr=e=>e.replace(/^([\da-f]{12})[\da-f]{28,52}(?=-dirty$|$)/,"$1");function So({versions:e,form:n}){let{file:o="",commit:s}=e.find(a=>a.commit)??e[0]??{};return s?t(k,{tone:"warn",children:r(`This job comes from Git ({file}, commit {commit}). Change it there: the next apply from Git undoes a change that is made here.
此作业来自 Git（{file}，提交 {commit}）。请在 Git 中修改：下次从 Git 应用时，在此处所做的更改会被覆盖。`,{file:o,commit:Fr(s)})}):!n||!o||o===$r?null:t(k,{tone:"info",children:r(`This job was applied from {file}. The form keeps all settings, but not the comments and variables of that file.
此作业应用自 {file}。表单会保留所有设置，但不保留该文件中的注释和变量。`,{file:o})})}var Wm=`job "hello" {
  schedule {
    cron     = "30 2 * * *"
    timezone = "Europe/Berlin"
  }

  task "greet" {
    driver  = "shell"
    command = "echo hello from $ROTA_NODE"
  }
}
`,pi=()=>g("calendar")?Bn(g("calendar")):g("pool")&&Jn(g("pool"));function Hm(e){let n=ti();return n?{...n,fromForm:!0}:{...Mn("sessionStorage",e)}}function jr({original:e,version:n,namespace:o}){let s=`draft ${pi()||g("job")}`,[a,i]=C(()=>Hm(s)),[l,c]=C({}),[m,d]=C(),[u,p]=C(),[h,b]=C(!1),y=z(null),v={...e,...a},{plan:w,error:$,request:ne,answered:re}=wo(v,o),ge=re===ne,U=l.saved?.request===ne?l.saved.answer:void 0;me(()=>At("sessionStorage",s,U?void 0:a),[s,a,U]);let Qe=oe=>{i($e=>({...$e,...oe,base:$e.base??(oe.text===void 0?void 0:n)})),c($e=>({...$e,saved:void 0})),d(void 0)},_t=oe=>c({error:H(oe).message}),Xe=Fe({to:"apply"}),Pt=ge&&w!==void 0&&xn(w)&&!l.busy&&!U,Rt=async()=>{if(!w)return;c({busy:!0});let oe=n===void 0?[]:w.jobs.filter(({job:Ee})=>x(Ee)===g("job")),$e=await To(w,oe.map(({job:Ee,action:Bt})=>({job:Ee,version:Bt==="create"?0:n??0})));c({saved:{request:ne,answer:$e}}),a.fromForm&&At("sessionStorage",bo(g("job")),void 0),i(Ee=>({...Ee,base:$e.items.find(({job:Bt})=>x(Bt)===g("job"))?.version??Ee.base})),Wn()},mt=oe=>{let $e=oe.files?.[0];$e&&yo($e).then(Ee=>Qe({name:$e.name,text:Ee,notes:void 0}),Ee=>d(H(Ee).message)),oe.value=""},tt=t(f,{children:[v.text!==e.text&&!U&&t("button",{onClick:()=>i({}),children:r(`Discard changes
放弃修改`)}),t("button",{onClick:()=>y.current?.click(),children:r(`Open a file
打开文件`)}),t("button",{"aria-disabled":Xe!=="",title:Xe||void 0,onClick:()=>b(!Xe),children:r(`Import
导入`)}),h&&t(si,{onImported:Qe,onClose:()=>b(!1)}),t("input",{type:"file",hidden:!0,ref:y,onChange:oe=>mt(oe.currentTarget)})]}),wr=t(f,{children:[t("label",{class:"shadow-mode",title:r(`New jobs record their scheduled times, but start no runs until you release them.
新作业只记录计划时间，转为正式之前不启动运行。`),children:[t("input",{type:"checkbox",checked:v.shadow??!1,onChange:oe=>Qe({shadow:oe.currentTarget.checked})}),r(`Shadow mode
影子模式`)]}),t(Qn,{class:"primary save",off:!Pt,denied:Xe,onClick:()=>{Rt().catch(_t)},children:r(`Save
保存`)})]});return t("div",{class:"columns workbench",children:[t(R,{title:v.name,actions:tt,children:[t(on,{label:r(`Job file
作业文件`),text:v.text,onChange:oe=>Qe({text:oe}),diagnostics:ge?$?.diagnostics.filter(({file:oe})=>oe===v.name):void 0,reveal:u}),t("div",{class:"card-foot",children:[t("label",{class:"field",children:[r(`Namespace
命名空间`),t("input",{value:g("ns"),placeholder:o,onInput:oe=>Se({ns:oe.currentTarget.value})})]}),t("label",{class:"field",children:[r(`Variables
变量`),t("textarea",{rows:1,placeholder:"NAME=VALUE",value:v.variables,onInput:oe=>Qe({variables:oe.currentTarget.value})})]})]})]}),t(R,{title:r(`Planned changes
保存后的效果`),actions:wr,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":r(`Planned changes
保存后的效果`),"aria-busy":!ge,children:[a.base!==void 0&&n!==void 0&&n>a.base&&t(k,{tone:"warn",children:r(`You started editing version {base}. Saving will replace version {version}, which was applied after that.
您的修改基于版本 {base}。保存将覆盖此后应用的版本 {version}。`,{base:String(a.base),version:String(n)})}),vr.value&&t(k,{tone:"warn",children:vr.value}),l.error&&t(k,{tone:"bad",children:l.error}),m&&t(k,{tone:"bad",children:m}),U&&t(di,{answer:U}),Xe&&t(k,{tone:"info",children:Xe}),$&&!Xe&&t(ii,{error:$,onReveal:oe=>p({...oe})}),a.notes&&t(mi,{of:a.notes}),w&&!U&&t(xo,{plan:w})]})})]})}var Vm=({form:e,text:n,verified:o})=>e==="json"||!o&&/\b(var|local)[.[]|\bfile\(/.test(n);function Um({job:e,source:n,namespace:o}){let s=Vm(n)&&g("form")!=="hcl",a=ui(e,s?n.version:0),{name:i}=Ce(e);return t(f,{children:[s&&n.form==="hcl"&&t(k,{tone:"info",children:[r(`The job's file uses variables or other files, so the editor shows their values.
此作业的文件使用了变量或其他文件，因此编辑器显示的是它们的值。`)," ",t("a",{href:N({form:"hcl"}),children:r(`Edit the original source
编辑应用时的原文`)})]}),t(M,{of:s?a:{data:n.text},children:l=>t(jr,{version:n.version,original:{name:`${i}.${s?"hcl":n.form}`,text:l,variables:""},namespace:o})})]})}function Gm({address:e,namespace:n}){let o=T(e,{on:["audit"]});return t(M,{of:o,children:({file:{name:s="",text:a=""}})=>t(jr,{original:{name:s,text:a,variables:""},namespace:n})})}function Qm(){let e=g("job"),n=e?ee(e,"/source"):null,o=T(n,{on:["job"],job:e}),s=Co(e),a=e||g("calendar"),i=g("ns").trim()||(a?Ce(a).namespace:Vn()),l=pi(),c=!l&&t("a",{class:"button",href:_("/ui/edit",{job:e}),children:r(`Use the form
使用表单`)});return t(E,{title:r(`Apply
应用`),actions:c,fill:!0,children:[t(So,{versions:s}),kt.value?l?t(Gm,{address:l,namespace:i},[kt.value,l].join()):e?t(M,{of:o.error||o.of===n?o:{},children:m=>t(Um,{job:e,source:m,namespace:i},[kt.value,e].join())}):t(jr,{original:{name:"jobs.hcl",text:Wm,variables:""},namespace:i},kt.value):t(ve,{})]})}var fi=/^(?:: (?=run ))?(job|run|node|worker|pool|calendar|receiver|secret|token|executor app) ([^\s,:]+)/;function hi(e,n){if(!`${Dr.applied} ${Dr.backfilled}`.split(" ").includes(e.command))return[e];let[,o="",s=""]=/^([^:]*)(.*)$/s.exec(e.subject??"")??[],a=o.split(", ").map(l=>l+s),i=a.filter(l=>l.includes(n));return(i.length>0?i:a).map(l=>({...e,subject:l}))}function gi({command:e,subject:n=""}){let o=[],s=n;for(let i=fi.exec(s);i;i=fi.exec(s)){let[l,c="",m=""]=i;o.push({kind:c,name:m}),s=s.slice(l.length)}let a=e.endsWith("_silence")?/: silence (\w+)/.exec(s):null;return a&&(o.push({kind:"silence",name:a[1]??""}),s=s.replace(a[0],"")),{objects:o,rest:s.replace(/: (pause|resume|approved|rejected)(?=$| until|, reason)/,"").replace(/^[,:]? /,"")}}var Dr={applied:"put_jobs apply_file apply_receivers apply_declared",deleted:"delete_job delete_pool delete_calendar delete_receiver delete_executor_app delete_secret delete_quota",activated:"release_job",started:"start_run",cancelled:"cancel_run abort_run",retried:"retry_run retry_run_with retry_shards",modified:"set_parallel update_run put_settings set_node_status advance_scaling",backfilled:"queue_backfills",backfills_cancelled:"cancel_backfills",drained:"drain_node",confirmed_dead:"confirm_dead",paused:"pause_handover",secured:"secure_cluster",set:"put_secret put_quota set_clock",released:"release_times",dismissed:"dismiss_failures",erased:"erase_history",created:"put_token",revoked:"delete_token",ended:"end_sessions expire_silence",muted:"put_silence",enrolled:"register_worker",backup_restored:"restore_backup"};function bi({command:e,subject:n=""}){return e==="set_paused"||e==="pause_many"?/^(?!.*, reason: ).*: resume$/.test(n)?"resumed":"paused":e==="decide_approval"?n.endsWith(": approved")?"approved":"rejected":e==="queue_backfills"&&n.endsWith(": heal")?"healed":Object.entries(Dr).find(([,o])=>o.split(" ").includes(e))?.[0]??e}function Xm({kind:e,name:n}){let{namespace:o,name:s}=Ce(n);return{node:yn(n),worker:yn(n),pool:qt(n),calendar:zt(n),receiver:_("/ui/receivers",{ns:o,name:s}),secret:_("/ui/secrets",{ns:o,name:s}),token:Fe({to:"administer"})?void 0:_("/ui/tokens",{name:n}),silence:_("/ui/silences",{id:n,ended:1}),"executor app":_("/ui/executors",{ns:o,app:s})}[e]}function Zm({object:e}){let{kind:n,name:o}=e;if(n==="job")return t(He,{id:x(Ce(o))});if(n==="run")return t(te,{id:o});let s=Xm(e);return t(s?"a":"span",{class:"name",href:s,title:o,children:t(Ie,{id:o})})}function Km(e){return{job:r(`Job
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
应用`)}[e]??e}function yi({row:e}){let{objects:n,rest:o}=gi(e);return n.length===0?t(F,{text:o}):t("span",{class:"audited",title:at(e.subject??""),children:[n.map((s,a)=>t(f,{children:[t("small",{children:Km(s.kind)}),t(Zm,{object:s})]},a)),o&&t("span",{class:"details",children:at(o)})]})}function Ir({of:{principal:e,kind:n,claimed:o,address:s}}){let a=[e&&L(n),o&&r(`name not verified
名称未经验证`),s].filter(Boolean).join(" · ");return t("span",{title:`${e??L(n)} · ${a}`,children:[e??L(n)," ",t("small",{children:a})]})}var Ym=()=>[{title:r(`Time
时间`),width:Kt(),cell:e=>t(S,{at:e.time})},{title:r(`Change
操作`),width:130,cell:e=>t("span",{title:e.command,children:L(bi(e))})},{title:r(`Subject
对象`),cell:e=>t(yi,{row:e})},{title:r(`By
操作者`),share:18,cell:e=>t(Ir,{of:e})}];function ed(){let e={subject:g("subject").trim(),principal:g("principal").trim()},n=ce("/v1/audit",e,{on:["audit"]}),o=n.rows?.flatMap(s=>hi(s,e.subject));return t(E,{title:r(`Audit
审计`),fill:!0,children:[t(le,{children:[t(pt,{name:"subject",label:r(`Filter by subject
按对象筛选`),main:!0}),t(pt,{name:"principal",label:r(`Exact user
操作者（全名）`)})]}),t(en,{list:{...n,rows:o,data:n.data&&{...n.data,items:o??[]}},label:r(`Audit
审计`),columns:Ym(),keyOf:({seq:s,subject:a=""})=>`${s} ${a}`,empty:r(`No change matches the filter.
没有符合条件的操作。`)})]})}var td=.85;function qe({used:e,limit:n,text:o}){let s=n>0?Math.min(e/n,1):0;return t("span",{class:"meter",children:[t("span",{class:"track",children:t("span",{class:s>=td?"warn":"busy",style:{width:`${s*100}%`}})}),o??`${A(e)} / ${A(n)}`]})}function Cn(e){let n=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4),o=e/1024**n;return`${o.toFixed(n>0&&o<10?1:0)} ${["B","KiB","MiB","GiB","TiB"][n]??""}`}var Mr=(e=0)=>`${Math.round(e*100)}%`,nd=e=>`${e.days?.join(",")??""} ${[e.from,e.to].join("–")} ${e.timezone??"UTC"}: ${r(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min,max:e.max})}`;function od({steps:e}){return t("span",{class:"spaced",children:e.map(({request:n,state:o,name:s,error:a})=>t("span",{title:a,children:t(P,{state:o,children:[s,L(o),a].filter(Boolean).join(" · ")})},n))})}var rd=()=>[{title:r(`Time
时间`),width:he,cell:({at:e})=>t(S,{at:e})},{title:r(`Decision
决策`),width:190,cell:({kind:e,nodes:n,want:o})=>`${e==="up"?r(`Scale up
扩容`):r(`Scale down
缩容`)} ${n} → ${o}`},{title:r(`Load
负载`),width:80,show:"minor",cell:({load:e})=>Mr(e)},{title:r(`Reason
原因`),cell:({reason:e})=>t(F,{text:e})},{title:r(`Steps
步骤`),cell:od}];function sd({events:e}){let n=e.flatMap(({steps:o})=>o.flatMap(({state:s,request:a})=>s==="missing"?a:[])).join(", ");return n===""?null:t(k,{tone:"bad",children:[r(`Scaling up is suspended, because the machines of {requests} have not joined. Terminate them at the provider, then run:
已停止购买：{requests} 的机器未加入。请先在提供方释放它们，然后执行：`,{requests:n})," ",t("code",{children:"rota autoscale resume"})]})}function ad({settings:e}){let n=T("/v1/nodes/summary",{on:["node","run"],every:5e3}).data,o=s=>n?n.servers[s]+n.workers[s]:0;return t("div",{class:"card padded",children:t(ae,{rows:[[r(`Provider
提供方`),e.provider?L(e.provider):r(`off
已关闭`)],[r(`Nodes ready
就绪节点`),n&&String(o("ready_for_jobs"))],[r(`Load
负载`),n&&t(qe,{used:o("load"),limit:o("capacity")})],[r(`Limits
范围`),e.provider&&r(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min??0,max:e.max??0})],[r(`Limits by time of day
分时段范围`),e.hours?.map(nd).join(" · ")],[r(`New nodes per hour
每小时最多新增`),e.max_per_hour],[r(`Managed join tokens
所管理工作节点的加入令牌`),e.worker_tokens?.join(", ")],[r(`Scale up above
扩容阈值`),e.provider&&Mr(e.scale_up_at)],[r(`Scale down below
缩容阈值`),e.provider&&Mr(e.scale_down_at)],[r(`Window
观察窗口`),e.provider&&ft(e.window)],[r(`Scale-up cooldown
扩容冷却`),e.provider&&ft(e.up_cooldown)],[r(`Scale-down cooldown
缩容冷却`),e.provider&&ft(e.down_cooldown)]]})})}function id(){let e=T("/v1/autoscale",{on:["node","audit"],every:5e3});return t(E,{title:r(`Autoscaling
自动伸缩`),children:t(M,{of:e,children:({settings:n,events:o})=>t(f,{children:[t(sd,{events:o}),t(pe,{of:e.data}),t(ad,{settings:n}),t(R,{title:r(`Decisions
决策`),children:n.provider||o.length>0?t(I,{label:r(`Decisions
决策`),columns:rd(),rows:o,keyOf:({index:s})=>String(s),empty:r(`None yet.
暂无。`)}):t(B,{children:[t("p",{children:r(`Autoscaling is off. An admin can turn it on with:
自动伸缩未开启。管理员可用以下命令开启：`)}),t("code",{children:"rota autoscale set --help"})]})})]})})})}J(["off","已关闭"]);var Jr=["30 2 * * *","*/15 9-17 * * MON-FRI","0 6 1 * *","@weekly"],ld=["UTC",...Intl.supportedValuesOf("timeZone")];function cd({dst:e}){if(!e)return null;let n=e==="gap"?r(`The clock change skips this time, so the job runs right after the change.
该时间被时钟跳过，因此在其后立即运行。`):r(`This time occurs twice because of the clock change.
该时间会出现两次。`);return t("span",{class:"spaced",title:n,children:[t(P,{state:"late",children:L(e)}),n]})}var md=e=>[{title:r(`Due
计划时间`),width:he,cell:({time:n})=>t(S,{at:n,zone:e})},{title:e,width:230,show:"minor",cell:({time:n})=>t("span",{class:"mono local",children:n})},{title:r(`From now
距现在`),width:130,cell:({time:n})=>t(Qt,{at:n})},{title:r(`Daylight saving
夏令时`),cell:cd}];function Br({name:e,label:n,placeholder:o,list:s}){return t("label",{class:"field",children:[n,t("input",{name:e,class:e==="expr"?"mono":"","data-key":e==="expr"?"/":void 0,list:s,value:g(e),placeholder:o,spellcheck:!1,autocomplete:"off",onInput:a=>Se({[e]:a.currentTarget.value})})]})}function dd(){let e=g("expr").trim()||Jr[0],n=g("tz").trim()||"UTC",o=T(_("/v1/cron",{expr:e,tz:n,after:g("after").trim(),lang:fe.value}),{every:1e4});return t(E,{title:r(`Cron
Cron`),zone:G(void 0,n),children:[t("div",{class:"card padded cron",children:[t(Br,{name:"expr",label:r(`Expression
表达式`),placeholder:Jr[0]??""}),t(Br,{name:"tz",label:r(`Time zone
时区`),placeholder:n,list:"zones"}),t(Br,{name:"after",label:r(`After
之后`),placeholder:"2027-03-27T00:00:00Z"}),t("datalist",{id:"zones",children:ld.map(s=>t("option",{value:s},s))}),t("p",{class:"spaced",children:[t("span",{class:"muted",children:r(`Minute, hour, day of month, month, day of week; or with seconds first. Try:
依次为分、时、日、月、星期，最前面可加秒。例如：`)}),Jr.map(s=>t("a",{class:"tag mono",href:N({expr:s}),children:s},s))]})]}),t(M,{of:o,children:({words:s,timezone:a,times:i})=>t(R,{title:s,class:"cron-times",children:t(I,{label:r(`Due times
计划时间`),columns:md(a),rows:i,keyOf:({time:l})=>l,empty:r(`This expression has no future times.
不会再触发。`)})})})]})}function _o({to:e,requires:n}){return Fe(n)?null:t("a",{class:"button",href:e,children:[t(se,{name:"edit"}),r(`Edit
编辑`)]})}var Po=({of:e,text:n})=>e.error?.status===404?t(k,{tone:"info",children:n}):t(ue,{of:e}),Ro=({file:e})=>t(R,{title:r(`Definition
定义`),class:"source",children:t(on,{label:r(`Definition
定义`),text:e.text??""})}),qr=50,ud=()=>[{title:r(`Job
作业`),cell:e=>t(Xt,{id:x(e)})},{title:r(`State
状态`),width:150,cell:e=>t(lo,{job:e})},{title:r(`Next
下次触发`),width:he,show:"minor",cell:e=>t(S,{at:e.next,job:x(e)})}];function Ao({ns:e,...n}){let o=_("/v1/jobs",{namespace:e??"*",...n,brief:!0,per_page:qr}),s=T(o,{on:["job"]}),a=s.data?.total??0,i=a>0&&t(f,{children:[a>qr&&t("span",{class:"muted",children:r(`Only the first {n} are shown.
仅显示前 {n} 个。`,{n:qr})}),t("a",{href:_("/ui/jobs",{ns:e,...n}),children:r(`{n} job|{n} jobs
{n} 个作业`,{n:a})})]});return t(R,{title:r(`Jobs that use it
使用它的作业`),actions:i,class:"users",children:[t(ue,{of:s}),t(I,{tall:!0,label:r(`Jobs that use it
使用它的作业`),columns:ud(),rows:s.data?.items??(s.error&&[]),keyOf:x,empty:!s.error&&r(`No job uses it.
没有作业使用它。`)})]})}var pd=e=>t("a",{class:"name",href:zt(e),title:e,children:t(Ie,{id:e})}),fd=()=>[{title:r(`Name
名称`),text:e=>Y(x(e)),cell:e=>pd(x(e))},{title:r(`Country
国家或地区`),width:110,cell:({country:e})=>t(F,{text:e})},{title:r(`Holiday entries
假日条目`),width:140,show:"minor",cell:({holidays:e=[]})=>A(e.length)},{title:r(`Workday entries
工作日条目`),width:140,show:"minor",cell:({workdays:e=[]})=>A(e.length)},{title:r(`Warning
警告`),cell:({warning:e})=>t(F,{text:e})}];function hd(){let e=ce("/v1/calendars",Ue(),{on:["audit"]});return t(E,{title:r(`Calendars
日历`),children:[t("p",{class:"description",children:r(`A calendar defines working days and holidays. A schedule refers to it with only_on.
日历定义工作日和假日，计划通过 only_on 引用它。`)}),t(it,{}),t(Re,{label:r(`Calendars
日历`),list:e,columns:fd(),keyOf:x,empty:r(`There are no calendars. Define one with a calendar block in a job file.
还没有日历。可在作业文件中用 calendar 块定义。`)})]})}function gd({id:e}){let n=T(Bn(e),{on:["audit"]}),{namespace:o,name:s}=Ce(e),{calendar:a,file:i}=n.data??{},l=i&&t(_o,{to:_("/ui/apply",{calendar:e}),requires:{to:"apply",namespace:o}});return t(E,{title:r(`Calendar {name}
日历 {name}`,{name:Y(e)}),actions:l,children:[t(Po,{of:n,text:r(`This calendar does not exist. It may have been deleted.
此日历不存在，可能已被删除。`)}),a?.warning&&t(k,{tone:"warn",children:t("span",{lang:"en",children:a.warning})}),i&&t(Ro,{file:i}),i?t(Ao,{ns:o,calendar:s}):!n.error&&t(ve,{})]})}var bd=({name:e,jobs:n})=>n>0&&!yt.value?.isolated?t("a",{href:_("/ui/jobs",{pool:e}),children:A(n)}):A(n),yd=()=>[{title:r(`Pool
资源池`),cell:({name:e})=>t("a",{class:"name",href:qt(e),title:e,children:e})},{title:r(`In use
已使用`),cell:({used:e,limit:n})=>t(qe,{used:e,limit:n})},{title:r(`Free
空闲`),width:110,show:"minor",cell:({used:e,limit:n})=>A(Math.max(n-e,0))},{title:r(`Jobs
作业`),width:110,cell:bd}];function wd(){let e=T("/v1/pools?per_page=1000",{on:["pool"]});return t(E,{title:r(`Pools
资源池`),fill:!0,children:[t("p",{class:"description",children:r(`A pool limits how many of the tasks that use it run at the same time, across all jobs and nodes.
资源池限制使用它的任务的并发量，不区分作业和节点。`)}),t(ue,{of:e}),t(I,{main:!0,label:r(`Pools
资源池`),columns:yd(),rows:e.data?.items??(e.error&&[]),keyOf:({name:n})=>n,empty:!e.error&&r(`There are no pools. Define one with a pool block in a job file.
还没有资源池。可在作业文件中用 pool 块创建。`)})]})}function vd({name:e}){let n=T(Jn(e),{on:["pool"]}),{pool:o,file:s}=n.data??{},a=o&&t(_o,{to:_("/ui/apply",{pool:e}),requires:{to:"administer"}});return t(E,{title:r(`Pool {name}
资源池 {name}`,{name:e}),actions:a,children:[t(Po,{of:n,text:r(`This pool does not exist. It may have been deleted.
此资源池不存在，可能已被删除。`)}),o&&t(ae,{rows:[[r(`In use
已使用`),t(qe,{used:o.used,limit:o.limit})]]}),s&&t(Ro,{file:s}),o?t(Ao,{pool:e}):!n.error&&t(ve,{})]})}J(["leader","主节点"]);function kd({from:e,until:n,restarted:o}){let s=V(O(n)-O(e)),a=o?r(`for at most {duration}; nodes were down
最多持续{duration}，期间节点停机`,{duration:s}):r(`for {duration}
持续{duration}`,{duration:s});return{id:`outage ${e??""}`,at:O(e),kind:"leader",state:"no_leader",subject:"",detail:a}}var zr=[["leader","leader_elected,leader_transferred"],["node","node_joined,node_lost,node_stopped,node_back,node_left,agent_restarted,agent_crashed,version_changed"],["problem","problem_started,problem_ended"],["cluster","format_raised,clock_set,backup_restored"]];function xd({from:e,to:n,problem:o,text:s,kind:a},i){return i==="problem"?`${L(o??"")}: ${s}`:a==="agent_crashed"?r(`Restarted after a crash, a kill or a power cut
在崩溃、被强制终止或断电后重新启动`):e?n?`${e} → ${n}`:a==="backup_restored"?r(`Backup of {from}
{from} 的备份`,{from:e}):r(`Previously {from}
此前为 {from}`,{from:e}):""}function Td(e){let{seq:n,at:o,kind:s,node:a="",namespace:i,job:l,more:c=0,more_nodes:m=[]}=e,d=zr.find(([,h])=>h.split(",").includes(s))?.[0]??"cluster",u=c>0&&r(`Other workers: {more} ({names})
另有 {more} 个工作节点（{names}）`,{more:c,names:m.join(", ")+(c>m.length?", …":"")}),p=[xd(e,d),u].filter(Boolean).join(" · ");return{id:`history ${n}`,at:O(o),kind:d,state:s,subject:a,detail:p,job:i&&l?x({namespace:i,job:l}):void 0}}var Cd=()=>[{title:r(`Time
时间`),width:he,cell:({at:e,job:n})=>t(S,{at:e,job:n})},{title:r(`Kind
类型`),width:110,show:"minor",cell:({kind:e})=>L(e)},{title:r(`Event
事件`),width:170,cell:({state:e})=>t(P,{state:e})},{title:r(`Subject
对象`),share:16,cell:({subject:e,job:n})=>n?t(He,{id:n}):e?t(wt,{names:[e]}):t(ke,{})},{title:r(`Details
详情`),cell:({subject:e,job:n,detail:o})=>t(F,{text:[n&&e,o].filter(Boolean).join(" · "),job:n})},{title:r(`Run
运行`),width:134,show:"minor",cell:({run:e})=>t(te,{id:e})}],Sd="draining,maintenance,standby,faulty";function _d(){let e=zr.find(([u])=>u===g("kind"))?.[1],n=T(_("/v1/cluster-events",{kinds:e,per_page:1e3}),{on:["leader","node"],every:5e3}),o=T("/v1/outages",{on:["leader"],every:1e4}),s=T("/v1/nodes?role=server&per_page=1000",{on:["node"]}),a=T(`/v1/nodes?role=worker&state=${Sd}&per_page=1000`,{on:["node"]}),i=T("/v1/notifications?namespace=*&per_page=1000",{on:["notification"]}),l=[n,o,s,a,i],[c]=[n.data,o.data,i.data].sort((u,p)=>O(p?.incomplete?.complete_from)-O(u?.incomplete?.complete_from)),m=[...n.data?.items.map(Td)??[],...oa.value,...o.data?.items.map(kd)??[],...[s,a].flatMap(({data:u})=>u?.items??[]).filter(u=>sa(u.set_status,u)).map(u=>ra(u,u.set_status)),...i.data?.items.map(u=>aa(u))??[]],d=[...new Map(m.map(u=>[u.id,u])).values()].filter(({kind:u})=>!g("kind")||u===g("kind")).sort((u,p)=>p.at-u.at);return t(E,{title:r(`Events
事件`),fill:!0,children:[t(le,{children:[t(je,{name:"kind",label:r(`Kind
类型`),all:r(`Any kind
所有类型`),words:[...zr.map(([u])=>u),"notification"]}),t("span",{class:"muted",children:r(`Delivered notifications and earlier drains appear only if this tab has seen them.
已送达的通知和较早的排空操作仅在本标签页观察到时才会显示。`)})]}),t(ue,{of:l.find(({error:u})=>u)??{}}),t(pe,{of:c}),t(I,{main:!0,label:r(`Events
事件`),columns:Cd(),rows:l.every(({data:u,error:p})=>u??p)?d:void 0,keyOf:({id:u})=>u,empty:r(`There are no events.
没有事件。`)})]})}function Lo({namespace:e,name:n}){let o=x({namespace:e,name:n});return t("a",{class:"name",href:_("/ui/executors",{ns:e,app:n}),title:o,children:t(Ie,{id:o})})}var Pd=e=>({verb:r(`Delete
删除`),dangerous:!0,body:t("p",{children:r(`The app's executors can no longer register. An app cannot be deleted while a job or a run calls it.
该应用的执行器将无法再注册。仍被作业或运行调用的应用不能删除。`)}),targets:[{name:Y(x(e)),requires:{to:"administer"},perform:()=>D("DELETE",_(`/v1/executor-apps/${encodeURIComponent(e.name)}`,{namespace:e.namespace}))}]});function Rd({app:e}){return e.token_missing?t(P,{state:"missing",children:r(`token missing
缺少令牌`)}):e.executors>0?t(P,{state:"ok"}):t(P,{state:"degraded",children:r(`no executor
没有执行器`)})}var Ad=()=>[{title:r(`App
应用`),cell:e=>t(Lo,{...e})},{title:r(`State
状态`),width:150,cell:e=>t(Rd,{app:e})},{title:r(`Executors
执行器`),width:100,cell:e=>A(e.executors)},{title:r(`Running
运行中`),width:90,show:"minor",cell:e=>A(e.running)},{title:r(`Networks
网段`),show:"minor",cell:e=>t(F,{text:e.networks.join(", ")})},{title:r(`Token secret
令牌所在的机密`),show:"minor",cell:e=>t(F,{text:e.token_secret})},{...lt(e=>[Pd(e)]),width:90}],Ld=()=>[{title:r(`Address
地址`),cell:({address:e})=>t(F,{text:e})},{title:r(`Running
运行中`),width:90,cell:({running:e})=>A(e)},{title:r(`App
应用`),cell:({namespace:e,app:n})=>t(Lo,{namespace:e,name:n})},{title:r(`Registered
注册时间`),width:he,cell:e=>t(S,{at:e.registered_at})}];function Nd(){return t(B,{children:[t("p",{children:r(`There are no executor apps. To connect an application:
没有执行器应用。接入应用的步骤：`)}),t("p",{children:r(`1. Set xxl_job_listen on the servers, and store the app's access token as a secret.
1. 在服务器上设置 xxl_job_listen，并将应用的访问令牌保存为机密。`)}),t("p",{children:r(`2. As an admin, apply a job file with an executor_app block.
2. 以管理员身份应用包含 executor_app 块的作业文件。`)}),t("p",{children:r(`3. Set the application's XXL-JOB admin address and token, and restart it.
3. 修改应用的 XXL-JOB 调度中心地址和令牌，然后重启应用。`)})]})}function Od(){let e={on:["audit"],every:3e3},n=ce("/v1/executor-apps",Ue(),e),o=ce("/v1/executors",{...Ue(),app:g("app")},e,"executors"),s=g("app")&&!n.data?.next_page_token&&n.rows?.filter(({name:a})=>a===g("app"));return t(E,{title:r(`Executors
执行器`),children:[t("p",{class:"description",children:r(`Executors are instances of your applications. They run the handlers of xxl-job tasks.
执行器是应用的实例，负责运行 xxl-job 任务的处理器（JobHandler）。`)}),t(it,{children:t(Pe,{name:"app",label:r(`App
应用`)})}),n.data?.items.length===0&&!g("page")?t(Nd,{}):t(f,{children:[t(Re,{label:r(`Executor apps
执行器应用`),list:s?{...n,rows:s}:n,columns:Ad(),keyOf:x,empty:r(`No app matches the filter.
没有符合条件的应用。`)}),t(R,{title:r(`Registered executors
已注册的执行器`),children:t(Re,{label:r(`Registered executors
已注册的执行器`),list:o,columns:Ld(),keyOf:({namespace:a,app:i,address:l})=>`${a}/${i} ${l}`,empty:r(`No executor is registered. If a server refused one, its log has the reason.
没有已注册的执行器。如果注册被拒绝，服务器的日志中有原因。`)})})]})]})}function wi({name:e,label:n}){let o=G(),s=dt(g(e),ye()),a=({currentTarget:{value:l}})=>{let c=dt(`${l}Z`,0);c&&Se({...xa,[e]:ot(ma(c,o))})},i=s?Ne(s,o).slice(0,16):"";return t("input",{type:"datetime-local",name:e,"aria-label":n,defaultValue:i,onChange:a},`${o} ${Wt.value}`)}var vi=["-1h","-12h","-24h","-7d","-30d"];function rn({usual:e=""}){let n=g("from")||e,o=g("to")!==""||n!==""&&!vi.includes(n),s=a=>{let i=dt(n,ye())||dt("-24h",ye()),l=c=>ot(Math.ceil(c/6e4)*6e4);W(Nt(a==="custom"?{from:l(i),to:l(ye())}:{from:a,to:null}))};return t(f,{children:[t("select",{name:"period","aria-label":r(`Period
时间范围`),value:o?"custom":n,onChange:a=>s(a.currentTarget.value),children:[!e&&t("option",{value:"",children:r(`Any time
不限时间`)}),vi.map(a=>t("option",{value:a,children:r(`Last {duration}
最近{duration}`,{duration:V(_e(a))})},a)),t("option",{value:"custom",children:r(`Custom range
自定义…`)})]}),o&&t("span",{class:"range",children:[t(wi,{name:"from",label:r(`From
从`)}),"–",t(wi,{name:"to",label:r(`To
到`)})]})]})}var ki="-24h",Wr=3,xi=50;function Hr({report:e,filter:n,children:o}){if(e.truncated)return t("span",{children:o});let a={...{ns:g("ns"),job:g("job"),q:g("q"),label:Ht("label")},failure_group:"any",by:"ended",from:e.from,to:e.to,...n};return t("a",{href:_("/ui/runs",a),children:o})}var Ti=e=>r(`{n} failed run|{n} failed runs
{n} 次失败的运行`,{n:e}),$d=(e,n)=>[{title:r(`State
状态`),width:136,cell:o=>o.failing?t(P,{state:"failing"}):t(P,{state:"none",children:r(`past failure
过去的失败`)})},{title:r(`Failed runs
失败的运行`),width:100,show:"minor",cell:({namespace:o,job:s,runs:a})=>t(Hr,{report:e,filter:{failure_group:n.id,ns:o,job:s},children:A(a)})}];function Ed({report:e,group:n}){let{id:o,jobs:s,failure:a}=n,i=s.map(x)[0]??"",l=g("open")===o,c=s.filter(({failing:u})=>u).map(Ba),m=c.length>1&&t(j,{action:{...Yt(c),verb:r(`Retry all failing jobs
重试仍在失败的作业`)}}),d=a?t(vt,{of:n,job:i}):r(`No cause was recorded
没有记录原因`);return t(R,{title:n.retry_cancelled?r(`The run failed, and its retry was cancelled
运行失败，且其重试已被取消`):d,actions:m,class:"failure",children:[t("p",{class:"spaced muted",children:[t(Hr,{report:e,filter:{failure_group:o},children:Ti(n.runs)}),t("span",{children:r(`{n} job|{n} jobs
{n} 个作业`,{n:s.length})}),n.runs>1&&t("span",{children:[t(S,{at:n.first_at})," – ",t(S,{at:n.last_at})]}),a?.kind==="exit"?n.error_line&&t(F,{cause:a,job:i}):t("span",{class:"error-line",children:n.error_line})]}),t(qa,{jobs:l?s:s.slice(0,Wr),more:$d(e,n)}),s.length>Wr&&t("div",{class:"card-foot",children:t("button",{class:"link","aria-expanded":l,onClick:()=>W(N({open:l?null:o})),children:l?r(`Show fewer
收起`):r(`Show {n} more
显示其余 {n} 项`,{n:s.length-Wr})})})]})}function Fd({report:e}){let n=we("groups")||xi;return t(f,{children:[t(pe,{of:e}),e.truncated&&t(k,{tone:"warn",children:r(`Only the newest {n} failures are counted. Choose a shorter period for the others.
只统计了最近的 {n} 次失败。请选择更短的时段以查看其余的失败。`,{n:e.runs})}),e.runs===0&&t(B,{children:e.incomplete?r(`None of the stored records match.
已保存的记录中没有匹配项。`):r(`No run has failed in this period.
此时段内没有失败的运行。`)}),e.groups.slice(0,n).map(o=>t(Ed,{report:e,group:o},o.id)),e.groups.length>n&&t("button",{onClick:()=>W(N({groups:n+xi})),children:r(`Show more causes
显示更多原因`)})]})}function jd(){let e=_("/v1/failures",{...De(),from:g("from")||ki,to:g("to")}),n=T(e,{on:["run"]}),o=n.data,s=!!o?.runs&&t("span",{class:"spaced muted",children:[t(Hr,{report:o,children:Ti(o.runs)}),r(`{n} cause|{n} causes
{n} 种原因`,{n:o.groups.length})]});return t(E,{title:r(`Failures
失败`),aside:s,children:[t(le,{children:[t(st,{}),t(rn,{usual:ki})]}),t(M,{of:n,children:a=>t(Fd,{report:a})})]})}var Ye=(e=[],n,o)=>e.map((s,a)=>a===n?{...s,...o}:s),et=(e=[],n)=>e.filter((o,s)=>s!==n),sn=(e=[],n,o)=>[...e.filter(s=>s!==n),...o?[n]:[]];function No(e,n=[]){let o=n.length+1;for(;n.some(({name:s})=>s===`${e}${o}`);)o++;return`${e}${o}`}function Ci({tasks:e=[],notify:n=[]},o=""){let s=JSON.stringify([e,n]);return s.includes(`tasks.${o}.output`)||s.includes(`tasks.${o}.body`)}function Si(e,n,o){let s=a=>a===""&&!n?o:a;return{...e,schedules:e.schedules?.map(a=>({...a,timezone:s(a.timezone)}))}}function Vr(e,n,o){let s=e.tasks?.[n]?.name,a=l=>l===s?o:l,i=e.tasks?.map(l=>({...l,depends_on:l.depends_on&&[...new Set(l.depends_on.flatMap(c=>a(c)??e.tasks?.[n]?.depends_on??[]))],shards:l.shards&&{...l.shards,items_from:a(l.shards.items_from)}}));return{...e,tasks:o===void 0?et(i,n):Ye(i,n,{name:o}),output_from:a(e.output_from),notify:e.notify?.filter(({task:l})=>o!==void 0||l!==s).map(l=>({...l,task:a(l.task),params_from:a(l.params_from)}))}}var Dd={exec:{process:!0},shell:{process:!0,script:!0},podman:{process:!0,image:!0},http:{request:!0},"xxl-job":{handler:!0}},xt=e=>Dd[e||"exec"]??{};function _i(e,n,o){let{process:s,script:a,image:i,request:l,handler:c}=xt(n);return{driver:n,command:s?e.command:void 0,args:s&&!a?e.args:void 0,env:s?e.env:void 0,user:s?e.user??o:void 0,shell:void 0,script_references:void 0,http:l?{url:""}:void 0,handler:c?{app:"",name:""}:void 0,shards:e.shards?.per_executor?void 0:e.shards,container:i?{image:""}:void 0}}var Oo=({handler:e,shards:n})=>n?.per_executor?"broadcast":e?.routing||"round_robin";function Pi({handler:e,shards:n},o){return o==="broadcast"?{handler:{...e,routing:void 0},shards:{...n,per_executor:!0}}:{handler:{...e,routing:o},shards:n?.per_executor?void 0:n}}function Ri({name:e,driver:n,command:o,http:s,container:a,handler:i}){return i?!e||!i.app||!i.name:!e||!(xt(n).process&&!a?o:s?.url??a?.image??!0)}function Ai(e,n){let o=new Set(n?.tasks?.map(({command:a})=>a)),s=({driver:a,command:i})=>xt(a).script&&i?.includes(`
`)&&!o.has(i)?i.replace(/\n?$/,`
`):i;return{...e,tasks:e.tasks?.map(a=>({...a,command:s(a)}))}}var Li=e=>e.split(/[,，]/).map(n=>n.trim()).filter(Boolean);function Ni({operator:e="=",value:n="",values:o=[]}){if(e!=="="&&e!=="in")return;let s=e==="in"?o:[n];return s.every(a=>Li(a)[0]===a)?s:void 0}function Ur(e){let n=Li(e);return n.length===1?{operator:void 0,value:n[0],values:void 0}:{operator:"in",value:void 0,values:n}}var Oi=({overlap_by:e=[],schedules:n=[]},o="")=>e.includes(o)||n.some(({params:s={}})=>Object.hasOwn(s,o));function Gr({add:e=[],mute:n=[]},o,s){return e.includes(s)||o.includes(s)&&!n.includes(s)&&!n.includes("all")}function $i(e=[],n,o,s,a){let i=e.find(m=>m.name===n)??{name:n},l={...i,add:sn(i.add,s,!1),mute:sn(i.mute,s,!1)};return Gr(l,o,s)!==a&&l[a?"add":"mute"].push(s),(e.includes(i)?e.map(m=>m===i?l:m):[...e,l]).filter(({add:m,mute:d,after_failures:u})=>!!m?.length||!!d?.length||!!u)}function Ei(e,n){let o=new Map,s="job";for(let a of e.split(`
`).slice(0,Math.max(0,n))){let i=/^ {2}(\w+) (".*" )?\{$/.exec(a)?.[1];i&&(s=`${i} ${o.get(i)??0}`,o.set(i,(o.get(i)??0)+1))}return s}var Qr=/^([\s("[{]|[!-]?\w+[\s.(]|(params|tasks|secrets)\[")/,Id=e=>/^[-\w/\P{ASCII}]+(\.[-\w/\P{ASCII}]+)*$/u.test(e)&&new TextEncoder().encode(e).length<=256;function Md(e,n){let o=["{"];for(let s=n;s<e.length;s++){let a=e.charAt(s);if(o.at(-1)!=='"'){if((a==="{"||a==='"')&&o.push(a),a==="}"&&o.pop(),o.length===0)return s}else a==='"'?o.pop():a==="\\"?s++:a==="{"&&e[s-1]==="$"&&e[s-2]!=="$"&&o.push(a)}return-1}function Xr(e,n,o=[]){let s="";for(let a=e;;){let i=a.search(/(?<!\$)\$\{/);if(i<0)return s+a;if(s+=a.slice(0,i),a=a.slice(i+2),n&&!Qr.test(a)){s+="$${";continue}let l=Md(a,0);if(l<0)return;s+=`\${${Jd(a.slice(0,l).trim(),o)}}`,a=a.slice(l+1)}}function Jd(e,n){let o=n.findIndex(s=>s.source===e);return o>=0?`expr.${o}`:Id(e)?e:`expr.${n.push({source:e})-1}`}function Bd(e,n,o=[]){return e.split(/((?<!\$)\$\$\{|(?<!\$)\$\{[^}]*\})/).reduceRight((s,a,i)=>{if(i%2===0)return a+s;if(a==="$${")return(n&&!Qr.test(s)?"${":a)+s;let l=o[Number(/^\$\{expr\.(\d+)\}$/.exec(a)?.[1])]?.source??a.slice(2,-1);return`\${${n&&!Qr.test(l)?" ":""}${l}}${s}`},"")}function Fi(e,n){let{command:o,args:s,env:a,http:i,container:l,handler:c}=e,m=d=>d&&n(d,!1);return{...e,command:o&&n(o,!!xt(e.driver).script),args:s?.map(d=>n(d,!1)),env:a&&Object.fromEntries(Object.entries(a).map(([d,u])=>[d,n(u,!1)])),http:i&&{...i,url:m(i.url),body:m(i.body)},container:l&&{...l,image:m(l.image)},handler:c&&{...c,params:m(c.params)}}}var ji=e=>({...e,tasks:e.tasks?.map(n=>Fi(n,(o,s)=>Bd(o,s,n.exprs)))});function Di(e){let n=e.tasks?.map(o=>{let s=[...o.exprs??[]],a=Fi(o,(i,l)=>Xr(i,l,s)??i);return s.length>0?{...a,exprs:s}:a});return{...e,tasks:n}}J(["off","已关闭"]);var an=ea(0);function X({label:e,value:n,onChange:o,error:s,hint:a=s,rows:i,wide:l,type:c="text",...m}){let d=In(),u=s!==void 0;me(()=>{if(u)return an.value++,()=>{an.value--}},[u]);let p={...m,id:d,value:n??"",spellcheck:!1,autocomplete:"off",autocapitalize:"off","aria-invalid":u,"aria-describedby":a&&`${d}-hint`,onInput:h=>o(h.currentTarget.value)};return t("div",{class:l??i?"field wide":"field",children:[t("label",{for:d,children:e}),i?t("textarea",{...p,class:"mono",rows:Math.min(20,Math.max(i,p.value.split(`
`).length))}):t("input",{...p,type:c}),a&&t("small",{id:`${d}-hint`,children:a})]})}function ct({script:e=!1,rows:n,error:o,...s}){let a=s.value??"",i=Xr(a,e)===void 0;return t(X,{...s,rows:n??(a.includes(`
`)?1:void 0),error:i?r("Close the reference with }, or write $${ for the characters themselves.\n请用 } 结束引用；如需这些字符本身，请写 $${。"):o})}function ze({label:e,name:n,value:o,options:s,onChange:a}){let i=Object.entries(o in s?s:{...s,[o]:o});return t(ie,{label:e,name:n,value:o,options:i,onChange:l=>a(l.currentTarget.value)})}function Ge({label:e,checked:n=!1,onChange:o}){return t(Te,{label:e,checked:n,onChange:s=>o(s.currentTarget.checked)})}function ln({label:e,children:n}){return t("div",{class:"field wide",role:"group","aria-label":e,children:[e,t("div",{class:"checks",children:n})]})}var Ii=[86400,3600,60,1];function Dt({label:e,name:n,value:o,placeholder:s,onChange:a}){let[{amount:i,unit:l},c]=C(()=>{let u=_e(o??"")/1e3,p=u?Ii.find(h=>u%h===0)??1:60;return{amount:u?String(u/p):"",unit:p}}),m=(u,p)=>{c({amount:u,unit:p}),a(Number(u)?`${(Number(u)*p).toFixed(3)}s`:void 0)},d=[r(`days
天`),r(`hours
小时`),r(`minutes
分钟`),r(`seconds
秒`)];return t("div",{class:"field",children:[e,t("div",{class:"amount",children:[t("input",{type:"number",name:n,min:0,step:"any","aria-label":e,placeholder:s,value:i,onInput:u=>m(u.currentTarget.value,l)}),t("select",{name:`${n}-unit`,"aria-label":r(`Unit of: {field}
{field}的单位`,{field:e}),value:l,onChange:u=>m(i,Number(u.currentTarget.value)),children:Ii.map((u,p)=>t("option",{value:u,children:d[p]},u))})]})]})}function Zr({of:e}){return t(f,{children:[...new Set(e.map(({summary:n,detail:o})=>o||n))].map(n=>t(k,{tone:"bad",children:t("span",{lang:"en",children:n})},n))})}function Be({title:e,problems:n=[],onRemove:o,children:s}){return t("div",{class:"item",role:"group","aria-label":e,children:[s,t(Zr,{of:n}),o&&t("button",{type:"button",class:"link remove","aria-label":`${r(`Remove
移除`)} ${e}`,onClick:o,children:r(`Remove
移除`)})]})}function Mi({spec:e,change:n,problemsOf:o}){let s=T(_("/v1/receivers",{namespace:e.namespace,per_page:1e3}),{on:["audit"]}),a={failure:r(`A run fails
运行失败`),recovered:r(`The job recovers
作业恢复`),missed:r(`A run is missed
错过运行`),late:r(`A run is late
运行延迟`),success:r(`A run succeeds
运行成功`)},i=({items:l})=>{let c=l.filter(m=>!m.spec.every);return c.length===0?t(B,{children:r(`This namespace has no receivers.
此命名空间没有接收方。`)}):c.map(({spec:{name:m,kind:d,on:u=[]}})=>{let p=e.receivers?.findIndex(h=>h.name===m)??-1;return t(Be,{title:m,problems:o(`receiver ${p}`),children:t(ln,{label:r(`Notify {name} ({kind}) when:
在以下情况通知 {name}（{kind}）：`,{name:m,kind:d}),children:Object.entries(a).map(([h,b])=>t(Ge,{label:b,checked:Gr(e.receivers?.[p]??{},u,h),onChange:y=>n({receivers:$i(e.receivers,m,u,h,y)})},h))})},m)})};return t(R,{title:r(`Alerts
告警`),actions:t(j,{action:go(e.namespace)}),children:t(M,{of:s,children:i})})}function qd(e=""){if(/^\w+$/.test(e))return r(`Scripts read it as {variable}.
脚本中通过 {variable} 读取。`,{variable:`$ROTA_PARAM_${e.toUpperCase()}`})}function Ji({spec:e,change:n,problemsOf:o}){let{params:s=[]}=e,a=()=>n({params:[...s,{name:No("param",s),default:""}]}),i={"":r(`Text
文本`),number:r(`Number
数字`),bool:r(`True or false
布尔值`)};return t(R,{title:r(`Parameters
参数`),actions:t("button",{onClick:a,children:r(`Add a parameter
添加参数`)}),children:[s.length===0&&t(B,{children:r(`A parameter is a value that you can set when you start the job.
参数是启动作业时可以设置的值。`)}),s.map((l,c)=>{let m=u=>n({params:Ye(s,c,u)}),d=Oi(e,l.name)&&s.filter(({name:u})=>u===l.name).length===1;return t(Be,{title:`${r(`Parameter
参数`)} ${c+1}`,problems:o(`param ${c}`),onRemove:d?void 0:()=>n({params:et(s,c)},!0),children:[t(X,{label:r(`Parameter name
参数名称`),name:"param",value:l.name,readOnly:d,hint:d?r(`A schedule or overlap_by uses it, so it can only be renamed as HCL.
计划或 overlap_by 使用了此参数，只能在 HCL 中重命名。`):qd(l.name),onChange:u=>m({name:u})}),t(ze,{label:r(`Type
类型`),name:"type",value:l.type==="string"?"":l.type??"",options:i,onChange:u=>m({type:u})}),!l.required&&t(X,{label:r(`Default value
默认值`),name:"default",value:l.default,onChange:u=>m({default:u})}),t(X,{label:r(`Description
描述`),name:"param-description",wide:!0,value:l.description,onChange:u=>m({description:u})}),t(Ge,{label:r(`Required
必填`),checked:l.required,onChange:u=>m({required:u,default:u?void 0:""})})]},c)})]})}var Sn="label.",Bi=({id:e,of:n})=>t("datalist",{id:e,children:[...new Set(n)].sort().map(o=>t("option",{value:o},o))});function zd({rule:e,change:n}){let o=In(),s=T("/v1/nodes?per_page=1000").data?.items??[],a=Ni(e),[i,l]=C(a?.join(", ")),{attribute:c=""}=e,m=c.startsWith(Sn)?c.slice(Sn.length):void 0;if(!a||m===void 0&&c!=="name")return t("p",{class:"wide",children:[t("code",{children:`${c} ${e.operator??"="} ${JSON.stringify(e.values??e.value??"")}`})," ",t("span",{class:"muted",children:r(`This rule can only be edited as HCL.
此规则只能以 HCL 编辑。`)})]});let d=u=>{l(u),n(Ur(u))};return t(f,{children:[t(ze,{label:r(`Choose nodes by
节点选择方式`),name:"node-attribute",value:m===void 0?"name":Sn,options:{name:r(`Name
名称`),[Sn]:r(`Label
标签`)},onChange:u=>n({attribute:u})}),m!==void 0&&t(X,{label:r(`Label key
标签的键`),name:"node-label",list:`${o}-keys`,value:m,error:m?void 0:r(`Required
必填`),onChange:u=>n({attribute:Sn+u.trim()})}),t(X,{label:m===void 0?r(`Node names
节点名称`):r(`Label values
标签的值`),name:"node-values",list:`${o}-values`,value:i,hint:r(`One or more, separated by commas.
可填写多个，用逗号分隔。`),error:a.length>0?void 0:r(`Required
必填`),onChange:d}),t(Bi,{id:`${o}-keys`,of:s.flatMap(({labels:u})=>Object.keys(u??{}))}),t(Bi,{id:`${o}-values`,of:s.flatMap(({name:u,labels:p})=>m===void 0?u:p?.[m]??[])})]})}function qi({spec:{constraints:e=[],workspace:n},change:o,problemsOf:s}){let a=()=>o({constraints:[...e,{attribute:"name",...Ur("")}]});return t(R,{title:r(`Nodes and workspace
节点与工作区`),actions:t("button",{onClick:a,children:r(`Add a node rule
添加节点规则`)}),children:[t("p",{class:"item muted",children:t("span",{class:"wide",children:e.length>0?r(`Each task runs on a node that meets all these rules.
每个任务都在满足以下全部规则的节点上运行。`):r(`Add a rule to choose nodes by name or label.
添加规则即可按名称或标签选择节点。`)})}),e.map((i,l)=>t(Be,{title:`${r(`Node rule
节点规则`)} ${l+1}`,problems:s(`constraint ${l}`),onRemove:()=>o({constraints:et(e,l)}),children:t(zd,{rule:i,change:c=>o({constraints:Ye(e,l,c)})},e.length)},l)),t(Be,{title:r(`Workspace
工作区`),children:t("div",{class:"field wide",children:[t(Ge,{label:r(`Share a workspace between the tasks
任务之间共享工作区`),checked:n,onChange:i=>o({workspace:i})}),t("small",{children:r(`Each run gets an empty working directory on one node. Its tasks must run as the same user.
每次运行会在一个节点上获得一个空的工作目录，各任务必须以同一用户运行。`)})]})})]})}var Wd=100;function zi(e){let n=JSON.stringify(e),[o,s]=C({of:"",text:""});K(()=>{let m=!1,d=()=>{Tn(JSON.parse(n)).then(p=>m||s({of:n,text:p}),p=>{m||(s(h=>({...h,of:n,error:H(p)})),Xn(H(p))&&(u=setTimeout(d,Ut)))})},u=setTimeout(d,Wd);return()=>{m=!0,clearTimeout(u)}},[n]);let{plan:a,error:i,request:l,answered:c}=wo({name:$r,text:o.text,variables:""},"");return o.error?{text:o.text,error:o.error,current:o.of===n}:{text:o.text,plan:a,error:i,current:o.of===n&&c===l}}function Wi({spec:{namespace:e=""},reviewed:{text:n,plan:o,error:s,current:a},base:i,blocked:l,onSaved:c,onDiscard:m}){let[d,u]=C({}),p=o?.jobs[0],h=i===0&&p!==void 0&&p.action!=="create",b=l||(h?r(`A job with this name already exists. Choose another name.
已存在同名作业，请换一个名称。`):""),y=async()=>{!o||!p||(u({busy:!0}),await To(o,[{job:p.job,version:i}]),Wn(),c())},v=t(Qn,{class:"primary save",off:!a||!o||!xn(o)||b!==""||d.busy,denied:Fe({to:"apply",namespace:e}),onClick:()=>{y().catch(w=>u({error:H(w).message}))},children:r(`Save
保存`)});return t("div",{class:"stack review",children:[t(R,{title:r(`Planned changes
保存后的效果`),actions:v,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":r(`Planned changes
保存后的效果`),"aria-busy":!a,children:[d.error&&t(k,{tone:"bad",children:d.error}),b&&t(B,{children:b}),!b&&s&&(s.diagnostics.length>0?t(Zr,{of:s.diagnostics}):t(k,{tone:"bad",children:s.message})),!b&&o&&t(xo,{plan:o})]})}),t(R,{title:r(`Job file
作业文件`),actions:m&&t("button",{onClick:m,children:r(`Discard changes
放弃修改`)}),children:t("pre",{tabIndex:0,role:"group","aria-label":r(`Job file
作业文件`),children:n})})]})}var $o=["MON","TUE","WED","THU","FRI","SAT","SUN"],Hd=/^([0-5]?\d) ([01]?\d|2[0-3]) (\*|[12]?\d|3[01]) \* (\*|(?:(?:MON|TUE|WED|THU|FRI|SAT|SUN),?)+)$/;function Hi({cron:e="",every:n,at:o}){let[s,a="0",i="9",l="*",c="*"]=Hd.exec(e)??[],m={time:`${i.padStart(2,"0")}:${a.padStart(2,"0")}`,days:c==="*"?$o.slice(0,5):c.split(","),day:l==="*"?"1":l};return n||o?{...m,repeat:n?"interval":"at"}:!s||l!=="*"&&c!=="*"?{...m,repeat:"cron"}:{...m,repeat:c!=="*"?"weekly":l!=="*"?"monthly":"daily"}}function Vi(e,{time:n,days:o,day:s}){let[a=0,i=0]=n.split(":").map(Number),l=e==="monthly"?s:"*",c=e==="weekly"?$o.filter(m=>o.includes(m)).join():"*";return n&&l&&c?`${i} ${a} ${l} * ${c}`:""}var Vd=["UTC",...Intl.supportedValuesOf("timeZone")],Kr=()=>({cron:"0 9 * * *",timezone:""}),Yr=Intl.DateTimeFormat().resolvedOptions().timeZone;function Gi({timezone:e,namespace:n=""}){let{data:o,error:s}=T(_("/v1/defaults",{per_page:1e3})),a=o?.items.find(i=>i.namespace===(n||"default"));return{zone:e??a?.timezone,unknown:o?"":s?.message??r(`Loading…
加载中…`)}}var Ui=e=>[e.only_on,e.blackout,e.jitter,e.not_before,e.not_after,e.day_match].some(Boolean);function Ud({spec:e,schedule:n,zone:o}){let{cron:s}=n,a={expr:s,tz:o,n:3,lang:fe.value,job:e.name,namespace:e.namespace},{data:i}=T(s?_("/v1/cron",a):null);return t("p",{class:"wide upcoming",role:"status",children:[i&&t("strong",{children:`${i.words} (${i.timezone})`}),Ui(n)&&r(`A calendar or other settings of this schedule change its times. The plan lists them.
此计划的日历或其他设置会改变触发时间，实际时间见变更预览。`),!Ui(n)&&i?.times.map(({time:l})=>t("span",{class:"ticking",children:Ca(Date.parse(l),Vt(i.timezone))},l))]})}function Gd({schedule:e,zone:n,change:o}){let[{repeat:s,...a},i]=C(()=>Hi(e)),l=(m,d=s)=>{i({...a,...m,repeat:d});let u=d==="cron"?e.cron??"":Vi(d,{...a,...m}),p={at:void 0,every:void 0,from:void 0,cron:void 0};o(d==="interval"?{...p,every:"1h",day_match:void 0}:{...p,cron:u})},c={daily:r(`Every day
每天`),weekly:r(`Every week
每周`),monthly:r(`Every month
每月`),interval:r(`At an interval
按固定间隔`),cron:r(`Cron expression
Cron 表达式`),...s==="at"&&{at:r(`At fixed times
在指定时间`)}};return t(f,{children:[t(ze,{label:r(`Repeat
重复`),name:"repeat",value:s,options:c,onChange:m=>l({},m)}),s==="monthly"&&t(X,{label:r(`Day of the month
每月几号`),name:"day",type:"number",value:a.day,onChange:m=>l({day:m})}),["daily","weekly","monthly"].includes(s)&&t(X,{label:r(`Time of day
时间`),name:"time",type:"time",value:a.time,onChange:m=>l({time:m})}),s==="interval"&&t(Dt,{label:r(`Interval
间隔`),name:"every",value:e.every,onChange:m=>o({every:m})}),s==="cron"&&t(X,{label:r(`Expression
表达式`),name:"cron",placeholder:"*/15 9-17 * * MON-FRI",value:e.cron,onChange:m=>o({cron:m})}),t(X,{label:r(`Time zone
时区`),name:"timezone",list:"zones",placeholder:n,value:e.timezone,onChange:m=>o({timezone:m})}),s==="weekly"&&t(ln,{label:r(`Days of the week
星期`),children:$o.map((m,d)=>t(Ge,{label:Ot(`2024-01-0${d+1}`,{weekday:"short"}),checked:a.days.includes(m),onChange:u=>l({days:sn(a.days,m,u)})},m))})]})}function Qi({spec:e,change:n,problemsOf:o,inherited:s}){let a=({timezone:c})=>c?.length?c:s??(c===""?Yr:"UTC"),{schedules:i=[]}=e,l=t("button",{onClick:()=>n({schedules:[...i,Kr()]}),children:r(`Add a schedule
添加计划`)});return t(R,{title:r(`Schedule
计划`),actions:l,children:[i.length===0&&t(B,{children:r(`The job has no schedule.
此作业没有计划。`)}),i.map((c,m)=>t(Be,{title:`${r(`Schedule
计划`)} ${m+1}`,problems:o(`schedule ${m}`),onRemove:()=>n({schedules:et(i,m)},!0),children:[t(Gd,{schedule:c,zone:a(c),change:d=>n({schedules:Ye(i,m,d)})}),c.params&&t("div",{class:"wide",children:[r(`Parameters
参数`)," ",t(rt,{of:c.params})]}),c.cron&&t(Ud,{spec:e,schedule:c,zone:a(c)})]},m)),t("datalist",{id:"zones",children:Vd.map(c=>t("option",{value:c},c))})]})}var es=()=>({round_robin:r(`Round robin
轮询`),failover:r(`Failover
故障转移`),least_busy:r(`Least busy
最空闲`),consistent_hash:r(`Consistent hash
一致性哈希`),broadcast:r(`Broadcast
分片广播`)});function Xi({job:{namespace:e,spec:n}}){let o=n?.tasks.flatMap(s=>s.handler?{...s.handler,task:s.name,routing:Oo(s)}:[]);return o?.length?t(I,{label:r(`Handler
处理器`),rows:o,columns:[{title:r(`Task
任务`),show:"minor",cell:({task:s})=>t(F,{text:s})},{title:r(`Handler
处理器`),cell:({name:s})=>t(F,{text:s})},{title:r(`App
应用`),cell:({app:s})=>t(Lo,{namespace:e,name:s})},{title:r(`Parameters
参数`),cell:({params:s})=>s?t("code",{title:s,children:s}):t(ke,{})},{title:r(`Routing
路由策略`),width:150,cell:({routing:s})=>es()[s]??s}],keyOf:({task:s})=>s,empty:""}):null}var Zi=/^[\p{L}\p{N}][\p{L}\p{M}\p{N}._-]*$/u;function Qd([e,n],o){let s=/^\$\{secrets\.([^}]+)\}$/.exec(n)?.[1];return{name:e,value:s??n,secret:s!==void 0,key:o}}function Ki({task:e,change:n}){let[o,s]=C(()=>Object.entries(e.env??{}).map(Qd)),a=l=>{s(l);let c=l.filter(({name:m,value:d,secret:u})=>m&&(!u||Zi.test(d)));n({env:Object.fromEntries(c.map(({name:m,value:d,secret:u})=>[m,u?`\${secrets.${d}}`:d]))})},i=()=>s([...o,{name:"",value:"",secret:!1,key:(o.at(-1)?.key??0)+1}]);return t(f,{children:[o.map(({name:l,value:c,secret:m,key:d},u)=>{let p=v=>a(Ye(o,u,v)),h=m?X:ct,b=l?o.slice(0,u).some(v=>v.name===l):c!=="",y=m&&l!==""&&!Zi.test(c);return t("div",{class:"wide row",children:[t(X,{label:r(`Variable
变量`),name:"env",value:l,error:b?r(`Each variable needs its own name.
变量名称不能为空或重复。`):void 0,onChange:v=>p({name:v})}),t(h,{label:m?r(`Name of the secret
机密名称`):r(`Value
值`),name:"env-value",value:c,error:y?r(`Enter the name of a secret.
请输入机密的名称。`):void 0,onChange:v=>p({value:v})}),t(Ge,{label:r(`From a secret
取自机密`),checked:m,onChange:v=>p({secret:v})}),t("button",{class:"link",onClick:()=>a(et(o,u)),children:r(`Remove
移除`)})]},d)}),t("p",{class:"wide",children:t("button",{class:"link",onClick:i,children:r(`Add an environment variable
添加环境变量`)})})]})}var el=()=>yt.value?.as?.[0],ts=e=>({name:e,driver:"shell",user:el()}),Eo=({driver:e})=>xt(e).process;function Xd({task:{args:e=[]},change:n}){return t(f,{children:[e.map((o,s)=>t("div",{class:"wide row",children:[t(ct,{label:r(`Argument {n}
命令行参数 {n}`,{n:s+1}),name:"arg",value:o,onChange:a=>n({args:e.with(s,a)})}),t("button",{class:"link",onClick:()=>n({args:et(e,s)},!0),children:r(`Remove
移除`)})]},s)),t("p",{class:"wide",children:t("button",{class:"link",onClick:()=>n({args:[...e,""]}),children:r(`Add an argument
添加命令行参数`)})})]})}function Zd({task:e,change:n}){let{handler:o,shards:s}=e,a=l=>n({handler:{...o,...l}}),i=es();return s&&!s.per_executor&&delete i.broadcast,t(f,{children:[t(X,{label:r(`App
应用`),name:"app",value:o?.app,onChange:l=>a({app:l})}),t(X,{label:r(`Handler
处理器`),name:"handler",value:o?.name,onChange:l=>a({name:l})}),t(ze,{label:r(`Routing
路由策略`),name:"routing",value:Oo(e),options:i,onChange:l=>n(Pi(e,l))}),t(ct,{label:r(`Parameters
参数`),name:"params",rows:2,value:o?.params,onChange:l=>a({params:l})})]})}var Yi=["bash -euo pipefail","#! line"];function Kd({task:e,change:n}){return t(f,{children:[t(X,{label:r(`Shell
解释器`),name:"shell",placeholder:Yi[0],value:Yi.includes(e.shell??"")?"":e.shell,onChange:o=>n({shell:o||void 0})}),t(ct,{script:!0,label:r(`Script
脚本`),name:"command",rows:3,value:e.command,onChange:o=>n({command:o,script_references:void 0})})]})}function Yd({task:e,change:n}){let{http:o,container:s}=e,a={name:"command",value:e.command,onChange:i=>n({command:i})};if(o){let i=Object.fromEntries(["POST","PUT","PATCH","DELETE","GET"].map(l=>[l,l]));return t(f,{children:[t(ze,{label:r(`Method
请求方法`),name:"method",value:o.method??"",options:{"":r(`Default
默认`),...i},onChange:l=>n({http:{...o,method:l}})}),t(ct,{label:"URL",name:"url",wide:!0,value:o.url,onChange:l=>n({http:{...o,url:l}})}),t(ct,{label:r(`Request body
请求体`),name:"body",rows:2,value:o.body,onChange:l=>n({http:{...o,body:l}})}),t(X,{label:r(`Expected response
预期响应`),name:"expected-body",wide:!0,rows:o.expected_body?.includes(`
`)?1:void 0,hint:r(`Optional. A regular expression that must match a part of the response's body.
可选。响应正文中必须有内容匹配此正则表达式。`),value:o.expected_body,onChange:l=>n({http:{...o,expected_body:l||void 0}})})]})}return e.handler?t(Zd,{task:e,change:n}):xt(e.driver).script?t(Kd,{task:e,change:n}):Eo(e)?t(f,{children:[s&&t(ct,{label:r(`Image
镜像`),name:"image",wide:!0,value:s.image,onChange:i=>n({container:{...s,image:i}})}),t(ct,{...a,label:r(`Program
程序`),wide:!0}),t(Xd,{task:e,change:n})]}):t("p",{class:"wide muted",children:r(`The settings of this type of task can only be edited as HCL.
此类任务的设置只能以 HCL 编辑。`)})}function eu({task:e,change:n}){let{retry:o}=e,s=a=>n({retry:a?{...o,attempts:Math.trunc(Number(a))}:void 0});return t(f,{children:[t(Dt,{label:r(`Timeout
超时`),name:"timeout",value:e.timeout,onChange:a=>n({timeout:a})}),t(X,{label:r(`Attempts, including the first
尝试次数（含首次）`),name:"attempts",type:"number",value:o?.attempts?.toString(),onChange:s}),(o?.attempts??0)>1&&t(Dt,{label:r(`Wait before the first retry
首次重试前等待`),name:"backoff",value:o?.backoff,onChange:a=>n({retry:{...o,backoff:a}})})]})}function tu({spec:e,change:n,at:o}){let[s,a]=C(e.tasks?.[o]?.name??""),i=u=>u!==""&&!e.tasks?.some((p,h)=>h!==o&&p.name===u),l=u=>{a(u),i(u)&&n(Vr(e,o,u))},[c]=C(Ci(e,s)),m=s===e.tasks?.[o]?.name?void 0:r(`Each task needs its own name.
任务名称不能为空或重复。`),d=c?r(`Its output is used, so it can only be renamed as HCL.
它的输出被引用，因此只能以 HCL 重命名。`):m;return t(X,{label:r(`Task name
任务名称`),name:"task",value:s,readOnly:c,hint:d,error:m,onChange:l})}var nu=["${params.NAME}","${run.id}","${shard.index}","${tasks.NAME.output}",'${secret("NAME")}'],ou=()=>t("p",{class:"references muted",children:[r(`Commands, arguments, URLs and values can contain references, as in HCL:
命令、参数、URL 和值中可以使用引用，写法与 HCL 相同：`)," ",t("code",{children:nu.join(" ")}),t("br",{}),r("Write $${ for a literal ${. In a script, shell variables such as $HOME need no escape, even with braces.\n如需字面的 ${，请写 $${。在脚本中，$HOME 等 shell 变量即使带花括号也无需转义。")]});function tl({spec:e,change:n,problemsOf:o}){let{tasks:s=[]}=e,a=()=>{let l=s.slice(-1).map(({name:c=""})=>c);n({tasks:[...s,{...ts(No("task",s)),depends_on:l}]})},i={shell:r(`Shell script
Shell 脚本`),exec:r(`Program
程序`),http:r(`HTTP request
HTTP 请求`),podman:r(`Container
容器`),"xxl-job":r(`XXL-JOB handler
XXL-JOB 处理器`)};return t(R,{title:r(`Tasks
任务`),actions:t("button",{onClick:a,children:r(`Add a task
添加任务`)}),children:[t(ou,{}),s.map((l,c)=>{let m=(p,h)=>n({tasks:Ye(s,c,p)},h),d=s.length>1?()=>n(Vr(e,c),!0):void 0,u=l.driver||"exec";return t(Be,{title:`${r(`Task
任务`)} ${c+1}`,problems:o(`task ${c}`),onRemove:d,children:[t(tu,{spec:e,change:n,at:c}),t(ze,{label:r(`Type
类型`),name:"driver",value:u,options:u in i?i:{},onChange:p=>m(_i(l,p,el()))}),Eo(l)&&t(X,{label:r(`Run as user
运行用户`),name:"user",value:l.user,onChange:p=>m({user:p})}),t(Yd,{task:l,change:m},u),Eo(l)&&t(Ki,{task:l,change:m}),s.length>1&&t(ln,{label:r(`Starts after
在这些任务之后启动`),children:s.map(({name:p=""},h)=>h!==c&&t(Ge,{label:p,checked:l.depends_on?.includes(p),onChange:b=>m({depends_on:sn(l.depends_on,p,b)})},h))}),(Eo(l)||(l.http??l.handler))&&t(eu,{task:l,change:m})]},c)})]})}var ru=50,su=({tasks:e=[]})=>e.length<=ru&&e.every(({shards:n})=>n?.range?.every(Number.isSafeInteger)??!0);function au({spec:e,change:n,problemsOf:o,isNew:s}){let a={"":r(`Default: skip a scheduled run
默认：跳过计划的运行`),forbid:r(`Skip the new run
跳过新的运行`),queue:r(`Start the new run afterwards
等它结束后再运行`),replace:r(`Stop the earlier run
停止上次运行`),allow:r(`Run both
同时运行`)},i={rows:e.description?.includes(`
`)?1:void 0,value:e.description};return t(R,{title:r(`Job
作业`),children:t(Be,{title:r(`Job
作业`),problems:o("job"),children:[t(X,{label:r(`Name
名称`),name:"name",readOnly:!s,value:e.name,onChange:l=>n({name:l})}),t(X,{label:r(`Namespace
命名空间`),name:"namespace",readOnly:!s,value:e.namespace,onChange:l=>n({namespace:l})}),t(X,{...i,label:r(`Description
描述`),name:"description",wide:!0,onChange:l=>n({description:l})}),t(ze,{label:r(`If a run is still active
上次运行尚未结束时`),name:"overlap",value:e.overlap??"",options:a,onChange:l=>n({overlap:l})}),t(Dt,{label:r(`Timeout of a whole run
整次运行的超时`),name:"run-timeout",value:e.timeout,onChange:l=>n({timeout:l})})]})})}var nl=({after:e=[],schedules:n=[]})=>e.length>(n.length>0?0:1);function iu({spec:e,change:n,inherited:o}){if(!e.after?.length)return null;let s={"":nl(e)?r(`Choose one
请选择`):r(`Default: after every success
默认：每次成功之后`),same_day:r(`Once for each day on which all have succeeded
同一天全部成功后运行一次`),all:r(`When each has succeeded since the last run
自上次运行以来全部成功后`),any:r(`After every success
每次成功之后`)},a=i=>n({after_when:i||void 0,after_timezone:void 0});return t(R,{title:`${r(`Runs after
上游作业`)} ${e.after.join(", ")}`,children:t(Be,{title:r(`Runs after
上游作业`),problems:[],children:[t(ze,{label:r(`Start a run
启动条件`),name:"after_when",value:e.after_when??"",options:s,onChange:a}),t(X,{label:r(`Time zone
时区`),name:"job-timezone",list:"zones",placeholder:o??(e.schedules?.length?void 0:r(`Inherited from the upstream run
继承自上游运行`)),value:e.timezone,onChange:i=>n({timezone:i||void 0})})]})})}function lu({job:e,original:n,reload:o,changed:s}){let a=bo(e),[i,l]=C(()=>Mn("sessionStorage",a)),[c,m]=C(0);me(()=>At("sessionStorage",a,i),[a,i]);let{spec:d,base:u}=i??n,{zone:p,unknown:h}=Gi(d),b=Di(Si(Ai(d,n.spec),p,Yr));Ys(s,()=>i&&{spec:b,base:u});let y=zi(b),v=Co(e),[w]=v,$=w!==void 0&&(w.version>u||!!w.deleted_at),ne=!d.name||(d.tasks?.some(Ri)??!0),re=y.current&&!ne?y.error?.diagnostics??[]:[],ge={spec:d,change:(Rt,mt)=>{if(mt&&an.value>0){We(r(`Correct the marked fields.
请更正标出的字段。`));return}l((tt=n)=>({...tt,spec:{...tt.spec,...Rt}})),mt&&m(c+1)},problemsOf:Rt=>re.filter(({line:mt})=>mt>0&&Ei(y.text,mt)===Rt)},U=()=>{At("sessionStorage",a,void 0),o()},Qe=()=>{At("sessionStorage",a,void 0),We(r(`Saved.
已保存。`)),W(Le(x(y.plan?.jobs[0]?.job??{namespace:"",name:""})))},_t=$?r(`The job was changed or deleted after you opened it, so this form cannot be saved.
打开表单后，此作业已被修改或删除，因此无法保存。`):"",Xe=nl(d)&&!d.after_when?r(`Choose which successes of the upstream jobs start a run.
请选择上游作业的哪些成功会启动运行。`):"",Pt=an.value>0?r(`Correct the marked fields.
请更正标出的字段。`):"";return t(f,{children:[t(So,{versions:v,form:!0}),$&&t(k,{tone:"bad",children:[_t," ",t("button",{class:"link",onClick:U,children:r(`Discard my changes and reload
放弃我的更改并重新加载`)})]}),t("div",{class:"columns uneven job-form",children:[t("div",{class:"stack",children:[t(au,{...ge,isNew:u===0}),t(iu,{...ge,inherited:p}),t(Qi,{...ge,inherited:p}),t(tl,{...ge}),t(qi,{...ge}),t(Ji,{...ge}),t(Mi,{...ge})]},c),t(Wi,{spec:d,reviewed:y,base:u,blocked:_t||Pt||Xe||h||(ne?r(`Enter a name for the job, and the work of each task.
请填写作业名称和每个任务要执行的内容。`):""),onSaved:Qe,onDiscard:i&&U})]})]})}function cu(e){let{job:n}=e,[o,s]=C({});return K(()=>{if(!n){s({data:{base:0,spec:{namespace:Vn(),schedules:[Kr()],tasks:[ts("main")]}}});return}Er(n).then(({spec:a={},version:i})=>s({data:{spec:ji(a),base:i}}),a=>s({error:H(a)}))},[n]),t(M,{of:o,children:a=>su(a.spec)?t(lu,{...e,original:a}):t(k,{tone:"info",children:r(`This job is too large for the form. Edit it as HCL.
此作业太大，无法使用表单。请以 HCL 编辑。`)})})}function mu({job:e,changed:n}){let o=_("/ui/apply",{job:e});return t("a",{class:"button",href:o,onClick:a=>{if(!n.current)return;if(a.preventDefault(),an.value>0){We(r(`Correct the marked fields.
请更正标出的字段。`));return}let{spec:i,base:l}=n.current;Tn(i).then(c=>{n.current&&(ei({text:c,base:l||void 0}),W(o))},c=>We(H(c).message))},children:r(`Edit as HCL
以 HCL 编辑`)})}function du(){let e=g("job"),[n,o]=C(0),s=z(void 0);return t(E,{title:e?r(`Edit {job}
编辑 {job}`,{job:Y(e)}):r(`New job
新建作业`),actions:t(mu,{job:e,changed:s}),children:kt.value?t(cu,{job:e,changed:s,reload:()=>o(n+1)},[kt.value,e,n].join()):t(ve,{})})}function ol(e,n){return e.length>0&&t("span",{class:"spaced",children:[...new Set(e)].map(o=>t("a",{href:n(o),children:o},o))})}function rl({namespace:e,spec:n}){let o=n?.schedules?.flatMap(({only_on:a})=>a?.replace(/\.\w+$/,"")??[])??[],s=n?.tasks.flatMap(({pools:a=[]})=>a.map(({name:i})=>i))??[];return[[r(`Calendars
日历`),ol(o,a=>zt(x({namespace:e,name:a})))],[r(`Pools
资源池`),ol(s,qt)]]}var il=tm(al(),1);var pu=/[\x00-\x08\x0a-\x1f]/g,Fo=e=>e.replace(pu,n=>String.fromCharCode(9216+n.charCodeAt(0))),fu=e=>/^ansi-(?:bright-)?(red|green|yellow|blue|magenta|cyan)$/.exec(e??"")?.[1];function Ct({text:e}){return e.includes("\x1B[")?t(f,{children:il.default.ansiToJson(e,{use_classes:!0,remove_empty:!0}).map(({content:n,fg:o,decorations:s},a)=>t("span",{"data-colour":fu(o),class:s.includes("bold")?"bold":void 0,children:Fo(n)},a))}):t(f,{children:Fo(e)})}var hu=/[^\r]{1,1000}/gu;function ll(e){return e.streams.map(n=>({...n,lines:e.lines.filter(({stream:o})=>o===n.stream)}))}function gu(e){let n=[],o,s=({stream:a,offset:i,time:l,text:c})=>{let m=Math.max(Date.parse(l??"")||0,n.at(-1)?.time??0),d=c.replace(/\r?\n$/,"");(d.length<=1e3&&!d.includes("\r")?[d]:d.match(hu)??[""]).forEach((p,h)=>n.push({stream:a,offset:i,piece:h,time:m,text:p}))};for(let a of e.flatMap(i=>i.lines))o=o?{...o,text:o.text+a.text}:a,a.text.endsWith(`
`)&&(s(o),o=void 0);return o&&s(o),n}function bu(e,{offset:n,first:o,next:s,size:a},i){let l=!i.at(-1)?.lines.at(-1)?.text.endsWith(`
`),c=n>o&&e[1]?.piece===0?1:0,m=s<a&&l&&e.at(-1)?.piece===0?e.length-1:e.length;return c<m?e.slice(c,m):e}var jo=class{streams=new Map;sizes=new Map;rows=[];endsFirst={};reset(n){this.streams.clear(),this.sizes.clear(),this.append(n)}append(n){let o=this.streams.size===0;for(let s of ll(n)){let a=this.streams.get(s.stream)??[],i=a.at(-1)?.next===s.offset;this.sizes.set(s.stream,s.size),!(i&&s.lines.length===0)&&(this.streams.set(s.stream,cl(i?[...a,s]:[s],"oldest")),o=!0)}o&&this.merge()}prepend(n,o){let s=this.streams.get(n)??[],a=o.flatMap(ll),[i]=s;i&&a.at(-1)?.next===i.offset?this.streams.set(n,cl([...a,...s],"newest")):i&&(i.first=i.offset),this.merge()}merge(){let n=this.ranges.map(d=>{let u=this.streams.get(d.stream)??[];return{...d,rows:bu(gu(u),d,u)}}),o=n.filter(({offset:d,first:u})=>d>u).map(({stream:d,rows:u})=>({stream:d,time:u[0]?.time??0})),s=n.filter(({next:d,size:u})=>d<u).map(({stream:d,rows:u})=>({stream:d,time:u.at(-1)?.time??1/0})),[a]=o.sort((d,u)=>u.time-d.time),[i]=s.sort((d,u)=>d.time-u.time);this.endsFirst={above:a?.stream,below:i?.stream};let[l,c]=[a?.time??0,i?.time??1/0],m=({time:d})=>l>c||d>=l&&d<=c;this.rows=n.flatMap(({rows:d})=>d.filter(m)).sort((d,u)=>d.time-u.time)}get ranges(){return[...this.streams].map(([n,o])=>({stream:n,offset:o[0]?.offset??0,next:o.at(-1)?.next??0,first:o.reduce((s,a)=>Math.max(s,a.first),0),size:this.sizes.get(n)??0}))}get extent(){let n=o=>this.ranges.reduce((s,a)=>s+Math.max(o(a),0),0);return{before:n(o=>o.offset-o.first),behind:n(o=>o.size-o.next),size:n(o=>o.size)}}};function cl(e,n){let o=()=>(e.at(-1)?.next??0)-(e[0]?.offset??0),s=()=>e.reduce((a,i)=>a+i.lines.length,0);for(;e.length>1&&(o()>1048576||s()>2e4);)e.splice(n==="oldest"?0:-1,1);return e}var yu=32768,os=65536,wu=8192,vu=4*os,_n=({run:e,...n},o={})=>xe(e,"/logs",{...n,...o}),Do=class{constructor(n){this.ref=n}ref;buffer=new jo;missing="";tailOnly=!1;async read(n){let o=await qn(_n(this.ref,{format:"lines",limit:os,...n}));return this.missing=o.headers.get("X-Rota-Log-Missing")??"",this.tailOnly=o.headers.get("X-Rota-Log-Source")==="tail",await o.json()}async toEnd(){this.buffer.reset(await this.read({tail:yu}))}async toStart(){this.buffer.reset(await this.read({offset:0}))}async toLine({stream:n,offset:o,time:s}){let a=n==="both"?{offset:0}:{[`${n}_offset`]:Math.max(o-wu,0),since:s??void 0};this.buffer.reset(await this.read(a))}async newer(n){if(this.tailOnly||n&&this.buffer.extent.behind>vu)return this.toEnd();let o=Object.fromEntries(this.buffer.ranges.map(({stream:i,next:l})=>[`${i}_offset`,l])),s=this.buffer.ranges.every(({next:i,size:l})=>i<l),a=await this.read({...o,stream:s&&!n?this.buffer.endsFirst.below:void 0});if(a.streams[0]?.stream==="both")return this.toEnd();this.buffer.append(a)}async older(){let n=this.buffer.ranges.find(({stream:l})=>l===this.buffer.endsFirst.above);if(!n)return;let{stream:o,offset:s,first:a}=n,i=[];for(let l=Math.max(a,s-os);l<s;){let c=await this.read({stream:o,offset:l,limit:s-l});if(this.tailOnly)return this.toEnd();if(i.push(c),l=Math.max(c.streams[0]?.next??s,l+1),c.lines.length===0)break}this.buffer.prepend(o,i)}};var Pn=e=>e.replace(/[\\^$.*+?()[\]{}|]/g,"\\$&");async function Io(e,n,o,s){let a=[],i={},l={};for(let c=!0;;c=!1){let m=await qn(_n(e,{...n,...i}),{signal:s}),{headers:d}=m;if(!c&&d.get("X-Rota-Log-Source")==="tail")return{lines:a,limited:!1,missing:r(`The node became unreachable during the search.
节点在搜索期间变得无法访问。`)};let u=await m.json();a.push(...u.lines);let p=!1;for(let{stream:b,next:y,size:v}of u.streams.filter(({stream:w})=>w!=="both"))i[`${b}_offset`]=y,l[b]??=v,p||=y<Math.min(l[b],v);let h=a.length>o;if(h||!p)return{lines:a.slice(0,o),limited:h,missing:d.get("X-Rota-Log-Missing")??""}}}function ml(e,n){let o=e.replace(/\x1b\[[0-9;]*m/g,"").replace(/\r?\n$/,""),s=n?.exec(o);if(!s)return[o.slice(0,1e3),"",""];let a=s.index+s[0].length;return[s.index>60?`…${o.slice(s.index-40,s.index)}`:o.slice(0,s.index),s[0],o.slice(a,a+1e3)]}function Mo({line:e,pattern:n}){let[o,s,a]=ml(e,n);return t("bdi",{children:[t(Ct,{text:o}),s&&t("mark",{children:t(Ct,{text:s})}),t(Ct,{text:a})]})}var rs=({stream:e,offset:n,time:o})=>`${e},${n},${o??""}`;function dl(e){let[,n,o,s=""]=/^(stdout|stderr|both),(\d{1,15}),(.*)$/.exec(e)??[];if(n)return{stream:n,offset:Number(o),time:Date.parse(s)?s:null}}var Jo=(e,n)=>e.stream===n?.stream&&e.offset===n.offset,ul=(e,n)=>e.findLastIndex(o=>Jo(o,n)&&o.piece===n.piece&&(o.start??0)<=(n.start??0));function pl(e,{stream:n,offset:o},s=""){let a=e.findLastIndex(d=>d.stream===n&&d.offset<=o),i=e[a];if(!i)return-1;let l=Math.min(Math.floor((o-i.offset)/1e3),i.piece),c=e.findIndex(d=>Jo(d,i)&&d.piece===l),m=e.slice(c,a+1).findIndex(d=>d.text.toLowerCase().includes(s.toLowerCase()));return c+Math.max(m,0)}var ss=(e,n)=>n===void 0?e:`${e} #${n}`;function cn({name:e,number:n}){let o=Array.from(e),s=o.length>20?-14:0;return t("span",{class:"attempt-name",title:e,role:"group","aria-label":ss(e,n),children:[t("span",{children:o.slice(0,s).join("")}),t("span",{children:[o.slice(s).join(""),n!==void 0&&t("span",{class:"muted",children:[" #",n]})]})]})}function xu({outcome:e,signal:n,exit_code:o,error:s="",error_line:a,note:i,late_result:l,idle_timeout:c}){let m=c&&r(`stopped because it printed nothing for {duration} (idle_timeout)
因 {duration} 内没有任何输出而被停止（idle_timeout）`,{duration:c}),u=(e==="failed"||e==="not_yet"||e==="skipped")&&!s?n?r(`killed by {signal}
被信号 {signal} 终止`,{signal:n}):r(`exit code {code}
退出码 {code}`,{code:String(o)}):s,p=a&&!u.includes(a)?`${a} (${u||L(e??"")})`:u,h=l&&!l.counted?r(`its node reported later: {outcome}
所在节点事后报告：{outcome}`,{outcome:L(l.outcome??"")}):"";return[m,p,h,i].filter(Boolean).join("; ")}var Tu=e=>!!(e.node||e.started_at);function Cu(e,n){let o=e.shards>1||n.name?`${e.name}/${n.name??n.shard}`:e.name,s=n.wait?"waiting":n.state,i=[...n.past??[],...Tu(n.attempt)?[n.attempt]:[]].map(d=>{let p=!d.node&&d.outcome==="succeeded"?n.reason:d.outcome?xu(d):n.waiting;return{key:`${e.name} ${n.shard} ${d.number}`,name:o,task:e,shard:n,attempt:d,state:d.outcome??s,result:s,why:p?.length?p:d.placed??"",cause:d.outcome?void 0:n.waiting_cause}}),l=i.at(-1)?.state===s,c=i.length===0||["pending","skipped","succeeded"].includes(n.state);if(l||!c)return i;let m=n.waiting??n.reason??"";return[...i,{key:`${e.name} ${n.shard}`,name:o,task:e,shard:n,state:s,result:s,why:m,cause:n.waiting_cause}]}function Bo({tasks:e=[]}){return e.flatMap(n=>{let o=new Set(n.items?.filter(({state:h})=>h==="skipped").map(({name:h})=>h)),a=(n.left_out??[]).filter(h=>!o.has(h)).map(h=>{let b=`${n.name}/${h}`;return{key:b,name:b,task:n,state:"skipped",result:"skipped",counts:!0,why:r(`no shard: the node was unreachable, faulty or outdated when the task started
没有分片：任务启动时该节点无法访问、有故障或版本过旧`)}}),i=n.marked_done?r(`Marked as done
标记为完成`):n.reason??"",l={key:n.name,name:n.name,task:n,state:n.state,result:n.state,counts:!0,why:i};if(!n.items?.length)return[l];let c=n.state==="skipped"&&!n.skipped,m=n.state==="failed"?n.shards-n.items.length:0,d=m>0?[{...l,counts:!1,why:r(`Shards that were not started: {n}
未启动的分片：{n} 个`,{n:m})}]:[],u=n.items.map(h=>Cu(n,h));return c||n.marked_done?[...[...u.flat(),...a].map(h=>({...h,result:n.state,counts:!1})),l]:[...u.flatMap(h=>h.map(b=>b===h.at(-1)?{...b,counts:!0}:b)),...a,...d]})}var St=({attempt:e})=>!!(e?.started_at&&e.node);function as(e){let n=e.filter(St),o=n.find(({shard:a,task:i})=>a?.state==="failed"&&!i.marked_done)?.shard;return n.findLast(({shard:a})=>a===o)??e.find(a=>a.counts&&a.result==="failed")??n.find(({state:a})=>a==="running")??n.at(-1)}function fl(e,n,o="",s=""){let a=e.filter(i=>i.task.name===n&&(o===""||i.shard?.shard===Number(o)));return s!==""?a.find(i=>i.attempt?.number===Number(s)):(o===""?as(a):a.findLast(St))??a.at(-1)}var mn=20,Rn=1e4,qo=5e3,Su=20,_u=4,Pu=500,zo=class{constructor(n){this.request=n}request;result={state:"searching",hits:[],runs:0,searchedRuns:0,searchedAttempts:0,gaps:[],gapCount:0,truncated:0};abort=new AbortController;stop(){this.end("stopped")}end(n,o=""){this.result.state==="searching"&&([this.result.state,this.result.error]=[n,o],this.abort.abort())}async run(){try{let n=await this.listRuns();this.result.runs=n.length;for(let o of n)await this.searchRun(o),this.result.searchedRuns++;this.end("done")}catch(n){this.end("failed",H(n).message)}}async listRuns(){let{namespace:n,name:o}=Ce(this.request.job),{runs:s}=this.request,a=O(this.request.since),i=[],l;do{let c=_("/v1/runs",{namespace:n,job:o,per_page:Math.min(s+mn,Pu),page_token:l}),{items:m,next_page_token:d,incomplete:u}=await wn(c,this.abort.signal);i.push(...m.filter(h=>h.started_at&&(!h.ended_at||O(h.ended_at)>=a)).map(({id:h})=>h));let p=m.at(-1);l=p?.archived&&O(p.ended_at)<a?void 0:d,this.result.hasOlderRuns=i.length>s,this.result.incomplete=!this.result.hasOlderRuns&&O(u?.complete_from)>a?u:void 0}while(l&&!this.result.hasOlderRuns);return i.slice(0,s)}async searchRun(n){let o=await wn(xe(n,"",{no_output:!0}),this.abort.signal).catch(i=>{if(H(i).status!==404)throw i});if(!o)return;let s=Bo(o).filter(({task:i})=>!this.request.task||i.name===this.request.task);this.result.calledRun??=s.map(({shard:i,task:l})=>i?.child_run_id??l.child_run_id).find(Boolean);let a=[];for(let i of s.filter(Ru))a.push(this.searchAttempt(o,i)),a.length===_u&&(await a.shift())?.(),this.abort.signal.throwIfAborted();for(let i of a)(await i)();this.abort.signal.throwIfAborted()}async searchAttempt({id:n,started_at:o},{name:s,task:a,shard:i,attempt:l}){let c={task:a.name,shard:i?.shard??0,attempt:l?.number??0},m={run:{id:n,started_at:o},name:s,...c},{grep:d,ignore_case:u,stream:p,since:h}=this.request,b=!!l?.truncated&&!l.output_error;try{let y=await Io({run:n,...c},{grep:d,ignore_case:u,stream:p,since:h},qo+1,this.abort.signal);return()=>this.record(m,y.lines,y.missing,b)}catch(y){let{status:v,message:w}=H(y),$=[400,401,403].includes(v);return()=>$?this.end("failed",w):this.record(m,[],w,b)}}record(n,o,s,a){let{result:i}=this;if(i.state!=="searching")return;i.searchedAttempts++,a&&i.truncated++,s&&i.gapCount++,s&&i.gaps.length<Su&&(i.gaps=[...i.gaps,{source:n,why:s}]);let l=qo-i.hits.length;o.length>0&&(i.hits=[...i.hits,...o.slice(0,l).map(c=>({source:n,line:c}))]),o.length>l&&this.end("limited")}};function Ru(e){let n=e.shard?.opener&&e.attempt===e.shard.attempt;return St(e)&&!n&&e.attempt?.outcome!=="start_failed"}J(["off","已关闭"]);var gl=["-1h","-24h","-7d","-30d"],hl=["grep","ignore_case","task","stream","since","runs"];function is({name:e,label:n,all:o,values:s,textOf:a=String}){return t("select",{name:e,"aria-label":n,children:[t("option",{value:"",children:o}),[...new Set([...s,g(e)])].filter(Boolean).map(i=>t("option",{value:i,selected:i===g(e),children:a(i)},i))]})}var Au=e=>gl.includes(e)?r(`Last {duration}
最近{duration}`,{duration:V(_e(e))}):e;function bl({job:e,onRepeat:n}){let o=a=>{a.preventDefault();let i=new FormData(a.currentTarget),l=Object.fromEntries(hl.map(c=>[c,i.get(c)??""]));hl.every(c=>l[c]===g(c))?n():W(N(l))},s=e?.spec?.tasks.map(({name:a})=>a)??[];return t("form",{class:"filters log-search",role:"search",onSubmit:o,children:[t("input",{type:"search",name:"grep","data-key":"/",required:!0,"aria-label":r(`Text or regular expression
文本或正则表达式`),placeholder:r(`Text or regular expression
文本或正则表达式`),spellcheck:!1,autocomplete:"off",defaultValue:g("grep")}),t("label",{class:"check",children:[t("input",{type:"checkbox",name:"ignore_case",value:"true",defaultChecked:g("ignore_case")==="true"}),r(`Ignore case
忽略大小写`)]}),t(is,{name:"task",label:r(`Task
任务`),all:r(`All tasks
全部任务`),values:s}),t(is,{name:"stream",label:r(`Stream
输出流`),all:r(`Both streams
两个输出流`),values:["stdout","stderr"]}),t(is,{name:"since",label:r(`Period
时间范围`),all:r(`Any time
不限时间`),values:gl,textOf:Au}),t("label",{class:"check",title:r(`By default, the newest {n} runs are searched, or all runs of the period.
默认搜索最近 {n} 次运行，或所选时间范围内的所有运行。`,{n:mn}),children:[r(`Newest runs
最近运行次数`),t("input",{type:"number",name:"runs",min:1,max:Rn,defaultValue:g("runs")})]}),t("button",{type:"submit",class:"primary",children:r(`Search
搜索`)})]})}var Lu=200;function Nu(e){let n=Math.min(we("runs"),Rn)||(g("since")?Rn:mn),[o,s,a,i]=[g("grep"),g("task"),g("stream"),g("since")];return{job:e,runs:n,grep:o,task:s,stream:a,since:i,ignore_case:g("ignore_case")==="true"}}var Wo;function Ou(e){let n=JSON.parse(e);if(!n.grep)return;if(Wo?.key===e&&Wo.visit!==Wt.peek())return Wo.search;let o=dt(n.since??"",ye()),s=new zo({...n,since:o?ot(o):n.since});return s.run(),s}function $u(e,n){let[o,s]=C(),[,a]=C(0);return K(()=>{let i=Ou(e),l=Wt.peek();if(s(i),!i)return;let c=setInterval(()=>{i.result.state!=="searching"&&clearInterval(c),a(m=>m+1)},Lu);return()=>{clearInterval(c),i.stop(),Wo={key:e,visit:l,search:i}}},[e,n]),o}function Eu({grep:e,ignore_case:n}){if(!/[*+?{(]/.test(e.replace(/\\./g,"")))try{return new RegExp(e,n?"iu":"u")}catch{return}}var Ho=({run:e,task:n,shard:o,attempt:s},a)=>nt(e.id,{task:n,shard:o,attempt:s,line:a});function Fu({request:e,result:{hits:n,state:o}}){let s=de(()=>Eu(e),[e]),a=[{title:r(`Time
时间`),width:he,cell:({source:c,line:m})=>t(S,{at:m.time??c.run.started_at,job:e.job})},{title:r(`Run
运行`),width:140,show:"minor",cell:({source:c})=>t("span",{class:"mono",children:_r(c.run.id)})},{title:r(`Task
任务`),share:20,cell:({source:c})=>t(cn,{name:c.name,number:c.attempt})},{title:r(`Line
行`),cell:({source:c,line:m})=>t("a",{class:"hit",href:Ho(c,rs(m)),children:m.text.trim()?t(Mo,{line:m.text,pattern:s}):r(`(empty line)
（空行）`)})}],i=({source:c,line:m})=>`${Ho(c)} ${rs(m)}`,l=o==="searching"?r(`Searching…
正在搜索…`):r(`No line matches in the output that was searched.
已搜索的输出中没有匹配的行。`);return t(I,{label:r(`Matches
匹配项`),tall:!0,columns:a,rows:n,keyOf:i,empty:l})}function ju({result:{gaps:e,gapCount:n}}){return t(k,{tone:"warn",children:t("details",{open:n<=3,children:[t("summary",{children:r(`The output of {n} attempt was not searched completely.|The output of {n} attempts was not searched completely.
有 {n} 次尝试的输出未能完整搜索。`,{n})}),e.map(({source:o,why:s})=>t("p",{children:[t("a",{href:Ho(o),children:`${_r(o.run.id)} ${o.name} #${o.attempt}`}),": ",s]},Ho(o))),n>e.length&&r(`and {n} more
另有 {n} 项`,{n:n-e.length})]})})}function Du({request:e,result:n}){let{state:o,truncated:s,calledRun:a}=n;return t(f,{children:[o==="failed"&&t(k,{tone:"bad",children:n.error}),o==="stopped"&&t(k,{tone:"warn",children:r(`The search was stopped, so more lines may match.
搜索已停止，可能还有其他匹配的行。`)}),o==="limited"&&t(k,{tone:"warn",children:r(`The search ended after {n} lines. Narrow it to see the others.
搜索在找到 {n} 行后结束。请缩小范围以查看其余的行。`,{n:qo})}),n.gapCount>0&&t(ju,{result:n}),s>0&&t(k,{tone:"info",children:r(`The beginning of some output was dropped because of output_limit, and was not searched (attempts: {n}).
部分输出的开头因 output_limit 已被丢弃，未被搜索（{n} 次尝试）。`,{n:s})}),n.hasOlderRuns&&t(k,{tone:"info",children:r(`Older runs are not searched, because the limit is {n}.
搜索上限为 {n} 次运行，更早的运行未被搜索。`,{n:e.runs})}),t(pe,{of:n}),a&&t(k,{tone:"info",children:[r(`Called runs are not searched. Search the job of such a run instead:
被调用的运行不在搜索范围内。请改为搜索其所属的作业：`)," ",t(te,{id:a})]})]})}function Iu({request:e,result:n,onStop:o}){let{hits:s,searchedRuns:a,runs:i,searchedAttempts:l,state:c}=n,m=t(f,{children:[t("small",{role:"status","aria-busy":c==="searching",children:r(`Runs searched: {done} of {runs}. Attempts searched: {attempts}.
已搜索 {done} / {runs} 次运行，共 {attempts} 次尝试。`,{done:a,runs:i,attempts:l})}),c==="searching"&&t("button",{onClick:o,children:r(`Stop
停止`)})]});return t(R,{title:r(`Matching lines: {count}
匹配的行数：{count}`,{count:s.length}),actions:m,class:"hits",children:[t(Du,{request:e,result:n}),(c!=="failed"||s.length>0)&&t(Fu,{request:e,result:n})]})}function yl({id:e,job:n}){let[o,s]=C(0),a=$u(JSON.stringify(Nu(e)),o);return t(f,{children:[t(bl,{job:n,onRepeat:()=>s(o+1)},Wt.value),a?t(Iu,{request:a.request,result:{...a.result},onStop:()=>a.stop()}):t(B,{children:r(`Search the output of the job's newest {n} runs, or of a period.
搜索此作业最近 {n} 次运行或某个时间范围内的输出。`,{n:mn})})]})}var Mu=250;function dn({dryRun:e}){let n=z(null),[o,s]=C(),[a,i]=C(!0);return K(()=>{let l=n.current?.closest("form");if(!l)return;let[c,m]=[0,0],d=async()=>{let p=m,h=l.checkValidity()?await e(new FormData(l)).catch(b=>t(k,{tone:"warn",children:H(b).message})):r(`Fill in the required fields to see a preview.
填写必填项后显示预览。`);p===m&&(s(h),i(!1))},u=()=>{m++,i(!0),clearTimeout(c),c=setTimeout(()=>{d()},Mu)};return d(),l.addEventListener("input",u),()=>{clearTimeout(c),l.removeEventListener("input",u)}},[e]),t("div",{class:"preview",ref:n,"aria-live":"polite","aria-busy":a,children:[t("h3",{children:r(`Preview
预览`)}),o]})}var ls=["missed","overlap","paused","blackout","calendar","shadow","superseded","restored"],It=10;function Ju({job:e}){let n=x(e),o=Object.values(e.excluded??{}).reduce((s,a)=>s+a,0);return!e.first&&!e.note&&o===0?null:t("p",{children:[Y(n),": ",t(S,{at:e.first,job:n})," – ",t(S,{at:e.last,job:n})," ",o>0&&r(`Times that the schedule excludes: {n}.
被计划排除的时间：{n} 个。`,{n:o})," ",at(e.note??"",n)]})}function Bu({time:e}){let n=x(e),o=e.resumes?r(`Its run is resumed.
将继续原运行。`):r(`It gets a new run.
将启动新的运行。`);return t("p",{children:[t(P,{state:e.state})," ",Y(n)," ",t(S,{at:e.time,job:n})," ",t("strong",{children:e.left_out?r(`Left out:
已略过：`):o})," ",t("span",{lang:"en",children:at(e.left_out??"",n)})," ",e.may_have_run&&r(`Its result was lost, so its work may have been done.
其结果已丢失，工作可能已经完成。`),e.fix&&t(f,{children:[t("br",{}),t("code",{children:e.fix})]})]})}function cs(e,n){let o=c=>e.reduce((m,d)=>m+(d[c]??0),0),[s,a]=[o("undecided"),o("left_out")-o("undecided")],i=e.flatMap(c=>c.times??[]).sort((c,m)=>+!c.left_out-+!m.left_out),l=e.flatMap(c=>c.jobs);return t(f,{children:[t("p",{children:[t("strong",{children:r(`{n} run will be queued.|{n} runs will be queued.
将有 {n} 次运行加入队列。`,{n:o("queued")})})," ",a>0&&r(`Times left out because they may have run already: {n}.
因可能已运行而略过的时间：{n} 个。`,{n:a})," ",s>0&&r(`Times that need your decision: {n}.
需要你决定的时间：{n} 个。`,{n:s})]}),l.slice(0,It).map((c,m)=>t(Ju,{job:c},m)),l.length>It&&r(`and {n} more
另有 {n} 项`,{n:l.length-It}),i.slice(0,It).map((c,m)=>t(Bu,{time:c},m)),i.length>It&&r(`Only the first {n} times are listed.
仅列出前 {n} 个时间。`,{n:It}),(s>0||n)&&t(Te,{name:"again",defaultChecked:n,label:r(`Start new runs instead, which also repeat the tasks that have succeeded
改为启动新的运行，已成功的任务也会重新运行`)},"again")]})}var ms=e=>r(`{n} run was queued.|{n} runs were queued.
已将 {n} 次运行加入队列。`,{n:e});function ds({queued:e,jobs:n,times:o}){if(e===0)throw new be(o?.[0]?.left_out??n[0]?.note??r(`Nothing was queued: no time in this period needs a run.
未加入队列：此时间范围内没有需要运行的时间。`));return e}var vl=()=>t("p",{children:r(`Makes up each time with the current version, oldest first. A run that has partly succeeded is resumed.
按当前版本，从早到晚补跑每个时间。已部分成功的运行将从中断处继续。`)}),us=e=>e.schedules.length>0||!!e.after,kl=({zone:e})=>t(f,{children:[t("div",{class:"columns",children:[t(Tr,{name:"from",label:r(`From
从`),zone:e,required:!0}),t(Tr,{name:"to",label:r(`Until
至`),zone:e,hint:r(`Not included. The default is now.
不含此时间。默认为现在。`)})]}),t(Q,{name:"parallel",type:"number",min:1,placeholder:"1",label:r(`Concurrent runs
并发运行数`),hint:r(`More than 1 requires the overlap policy allow.
大于 1 时，重叠策略须为 allow。`)})]}),xl=(e,n)=>({from:Cr(e,"from",n),to:Cr(e,"to",n),parallel:q(e,"parallel")});function Tl(e){let n=x(e),o=G(n),s=e.spec?.params??[],a=c=>q(c,"times")==="failed"&&c.has("again"),i=(c,m)=>{let d=q(c,"times"),u={...xl(c,o),again:d==="again"||a(c),failed:d==="failed",dry_run:m};return D("POST",ee(n,"/backfill",u),{params:ya(c,s)})},l=c=>i(c,!1).then(ds);return{verb:r(`Backfill
回填`),effect:ms,icon:"play",body:t(f,{children:[t("p",{children:r(`Runs the current version once for each scheduled time in a past period, oldest first.
按当前版本，从早到晚为过去一段时间内的每个计划时间运行一次。`)}),t(kl,{zone:o}),t(ie,{name:"times",label:r(`Times to run
要运行的时间`),options:[["",r(`Times that have had no run
尚未运行的时间`)],["failed",r(`Times whose latest run failed
最近一次运行失败的时间`)],["again",r(`All times, even if they have run
所有时间，包括已运行的`)]]}),t(ba,{params:s}),t(dn,{dryRun:async c=>cs([await i(c,!0)],a(c))})]}),targets:us(e)?[{name:Y(n),requires:Kn(n),perform:l}]:[]}}var Cl=e=>({verb:r(`Cancel queued runs
取消排队的运行`),icon:"cross",dangerous:!0,body:t("p",{children:r(`All queued times of this job are removed from the queue. Runs that have started continue.
此作业所有排队中的时间将移出队列。已启动的运行不受影响。`)}),effect:n=>r(`{n} time was removed from the queue.|{n} times were removed from the queue.
已从队列中移除 {n} 个时间。`,{n}),targets:[{name:Y(e),requires:Kn(e),perform:async()=>(await D("DELETE",ee(e,"/backfill"))).times}]});function Vo(e,n,o){let s=e.namespace==="*",a=(i,l)=>{let c=Gt(i,"namespace")??e.namespace,m=q(i,"reason"),d=m==="undone"?{undone:!0}:{reason:m},u={...e,...xl(i,o),...d,namespace:c,again:i.has("again"),dry_run:l};return D("POST",_("/v1/heal",u))};return{verb:r(`Make up times
补跑`),effect:ms,icon:"play",body:t(f,{children:[t(vl,{}),s&&t(Q,{name:"namespace",label:r(`Namespace
命名空间`),defaultValue:Hn("*"),hint:r(`* means all namespaces.
* 表示所有命名空间。`)}),t(kl,{zone:o}),t(ie,{name:"reason",label:r(`Times to run
要运行的时间`),options:[["undone",r(`Failed, cancelled and missed times
失败、已取消和错过的时间`)],["",r(`Skipped for any reason except calendar, shadow and restored
因日历排除、影子模式和从备份恢复以外的原因而跳过`)],...ls.map(i=>[i,`${L("skipped")}: ${eo(i)}`])]}),t(dn,{dryRun:async i=>cs([await a(i,!0)],i.has("again"))})]}),targets:[{name:n,requires:{to:"operate",namespace:s?void 0:e.namespace},perform:i=>a(i,!1).then(ds)}]}}var ps=({undone:e})=>e==="failed"||e==="cancelled";async function wl(e,n,o){let{namespace:s,job:a,reason:i,scheduled_at:l,until:c}=e,m={namespace:s,job:a,from:l,to:ot(O(c??l)+1),...ps(e)?{undone:!0}:{reason:i}},d=p=>D("POST",_("/v1/heal",{...m,...p})),u=n.has("again")&&!!(await d({dry_run:!0})).undecided;return d({again:u,dry_run:o})}function qu(e){let n=s=>(s.count??1)-(s.healed??0),o=e.filter(s=>ps(s)||s.outcome==="skipped"&&s.undone!=="queued"&&n(s)>0);return{verb:r(`Make up times
补跑`),effect:ms,icon:"play",body:t(f,{children:[t(vl,{}),o.some(s=>s.reason==="restored")&&t("p",{children:t("strong",{children:r(`Times that a restore skipped may have run. Check that before you run them.
从备份恢复时跳过的时间可能已运行，请先确认再补跑。`)})}),o.length>It?t("p",{children:r(`Up to {n} runs will be queued.
最多 {n} 次运行将加入队列。`,{n:o.reduce((s,a)=>s+Math.max(n(a),1),0)})}):t(dn,{dryRun:async s=>cs(await Promise.all(o.map(a=>wl(a,s,!0))),s.has("again"))})]}),targets:o.map(s=>({name:`${Y(x(s))} ${Et(O(s.scheduled_at),G(x(s)))}`,requires:Kn(x(s)),perform:a=>wl(s,a,!1).then(ds)}))}}var Uo=e=>[qu(e.filter(n=>!n.upstream?.had_params)),Yt(e.flatMap(n=>n.upstream?.had_params&&ps(n)&&n.run_id&&n.result?{...n,id:n.run_id,state:n.result}:[]))];function Sl({id:e,job:n}){let{namespace:o,name:s}=Ce(e),a=`/v1/jobs/${encodeURIComponent(s)}/backfill`,i=ce(a,{namespace:o},{on:["run","audit"],every:5e3}),l=i.rows?.some(m=>m.queued)||i.data?.next_page_token,c=n&&t(f,{children:[t(j,{action:Tl(n)}),us(n)&&t(j,{action:Vo({namespace:o,job:s},Y(e),G(e))}),l&&t(j,{action:Cl(e)})]});return t(R,{title:r(`Runs for past times
为过去的时间运行`),actions:c,children:t(Re,{label:r(`Backfills
回填`),list:i,columns:[{title:r(`Due
计划时间`),width:he,cell:m=>t(S,{at:m.time,job:e})},{title:r(`State
状态`),width:124,cell:m=>t(P,{state:m.queued?"queued":m.result??"started"})},{title:r(`Run
运行`),width:134,cell:m=>t(te,{id:m.run_id})},{title:r(`Trigger
触发方式`),width:100,show:"minor",cell:m=>L(m.trigger)},{title:r(`Details
详情`),cell:m=>t(F,{text:m.blocked??Me(m.by),job:e})}],keyOf:m=>m.time??"",empty:r(`No runs have been requested for past times.
尚未请求为过去的时间运行。`)})})}var zu=e=>e.split(Sa).map((n,o)=>o%2?t(te,{id:n},o):n),Wu=/(?<=: |：)(rota .*?)(?=\. [A-Z]|。|\.?$)/s;function _l({text:e,job:n}){return t(f,{children:e.split(Wu).map((o,s)=>s%2?t("code",{children:o},s):zu(at(o,n)))})}function un({why:e,job:n}){return t("div",{class:"explanation",children:e.lines.map((o,s)=>{let{label:a="",cause:i}=e.untranslated?.find(c=>c.line===s)??{},l=i?`${a}：${ro(i)}`:o;return t("p",{children:[e.output_lines?.includes(s)?t(Ct,{text:l}):t(_l,{text:l,job:n}),i&&!l.includes(i.text)&&t("small",{class:"muted",lang:"en",children:t(_l,{text:i.text,job:n})})]},s)})})}var Go=(e,n)=>`${e}@${n??""}`;function fs({fire:{undone:e,healed:n=0,count:o=1,healed_by:s,heal_result:a}}){return e==="queued"||s&&!a?t(P,{state:"running",children:r(`healing
补跑中`)}):s&&e==="failed"?t(P,{state:"failed",children:r(`heal failed
补跑失败`)}):s&&e==="cancelled"?t(P,{state:"cancelled",children:r(`heal cancelled
补跑已取消`)}):o>1&&n>0&&n<o?t(P,{state:"partial",children:`${L("healed")} ×${A(n)}`}):a==="succeeded"||n>0?t(P,{state:"healed"}):null}function Hu({fire:e}){let n=x(e),o={from:e.scheduled_at,to:ot(O(e.until)+1),version:e.version,schedule:e.schedule,n:1e3},s=T(ee(n,"/times",o));return t(M,{of:s,children:({times:a,count:i})=>t(f,{children:[t(I,{label:r(`Due times
计划时间`),columns:[{title:r(`Due times
计划时间`),cell:l=>t(S,{at:l,job:n})}],rows:a,keyOf:String,empty:r(`Nothing matches.
没有匹配项。`)}),i>a.length&&t("p",{class:"muted",children:r(`and {n} more
另有 {n} 项`,{n:i-a.length})})]})})}function Vu({job:e,at:n}){let o={on:["fire","run"],job:e},s=T(ee(e,"/why",{at:n,lang:fe.value}),o),i=T(ee(e,"/fires",{from:n,to:ot(O(n)+1),per_page:10}),o).data?.items.find(l=>O(l.scheduled_at)===O(n));return t(f,{children:[t(ae,{rows:[[r(`Job
作业`),t(He,{id:e})],[r(`Due
计划时间`),t(S,{at:n,job:e})],[r(`Until
至`),i?.until&&t(S,{at:i.until,job:e})],[r(`Run
运行`),i?.run_id&&t(te,{id:i.run_id})],[r(`Upstream run
上游运行`),i?.upstream?.run_id&&t(te,{id:i.upstream.run_id})],[r(`Upstream succeeded
上游成功时间`),i?.upstream&&t(S,{at:i.upstream.due_at,job:e})],[r(`Upstream day
上游日期`),i?.upstream?.day],[r(`Parameters
参数`),i?.upstream?.had_params&&r(`Given by the upstream run. Only a retry keeps them.
由上游运行传入，只有重试才会保留。`)],[r(`Make-up run
补跑运行`),i?.healed_by&&t("span",{class:"spaced",children:[t(te,{id:i.healed_by}),t(fs,{fire:i})]})]]}),t(M,{of:s,children:l=>t(un,{why:l,job:e})}),i?.until&&t(Hu,{fire:i}),t("div",{class:"actions",children:i&&Uo([i]).map(l=>t(j,{primary:!0,action:l},l.verb))})]})}function Qo(){let[e,n]=g("open").split("@");return!e||!n||!/^\d{4}-/.test(n)||!dt(n,0)?null:t(Un,{title:r(`A due time of {job}
{job} 的一次计划`,{job:Y(e)}),wide:!0,onClose:()=>W(N({open:null})),children:t(Vu,{job:e,at:n},g("open"))})}var Pl=26,Uu=4,Gu=["25","50","200"],Xo=e=>`${e.due??""} ${e.run_id??""}`,bs=(e,n,o)=>n.run_id&&n.cells?nt(n.run_id,{task:o}):N({open:Go(e,n.due)}),An=e=>O(e.for??e.due),pn=e=>e.ended_at??e.state==="running"?oo(e,ye()):0,hs=(e,n)=>_e(e.durations?.[n]??"")||0;function Qu(e){let n=e.flatMap(o=>o.state==="succeeded"?pn(o):[]).sort((o,s)=>o-s);return n[n.length>>1]??0}function gs(e,n){let{state:o,reason:s,cause:a,count:i}=n;return[...[Et(An(n),G(e)),L(o||"undecided"),s&&eo(s),i>1&&`×${i}`],pn(n)>0&&V(pn(n)),a&&_a(a,e)].filter(Boolean).join(" · ")}function Xu(e,n,o){if(n.state==="skipped")return gs(e,n);let s=hs(n,o);return[Et(An(n),G(e)),L(n.cells?.[o]??""),s>0&&V(s)].filter(Boolean).join(" · ")}function Al({state:e,to:n,label:o,stop:s,share:a=0}){let{tone:i,icon:l}=Oe(e);return t("a",{class:`cell ${i}`,href:n,title:o,"aria-label":o,tabIndex:s?0:-1,"data-state":e,children:[t(se,{name:l}),a>0&&t("span",{class:"took",style:{width:`${a*100}%`}})]})}function Zu({id:e,columns:n,task:o,row:s}){let a=Math.max(1,...n.map(l=>hs(l,s))),i=l=>{let c=l.state==="skipped"?Sr(l.state,l.reason):l.cells?.[s],m=`${o}: ${Xu(e,l,s)}`;return c&&t(Al,{state:c,to:bs(e,l,o),label:m,share:hs(l,s)/a})};return t("tr",{children:[t("th",{scope:"row",title:o,children:o}),n.map(l=>t("td",{children:i(l)},Xo(l)))]})}function Ku({id:e,grid:{tasks:n,columns:o}}){let s=o.toReversed(),a=z(null);me(()=>a.current?.scrollBy(a.current.scrollWidth,0),[s.length]);let{first:i,last:l}=ao(a,n.length,Pl),c=Math.max(1,...s.map(pn)),m=G(e),d=y=>y>0&&t("tr",{"aria-hidden":!0,style:{height:`${y*Pl}px`}}),u=s.map(An),p=(Math.max(...u)-Math.min(...u))/s.length,[h,b]=p>5*36e5?[5,10]:p>15e3?[11,16]:[11,19];return t("div",{class:"grid",ref:a,tabIndex:0,role:"group","aria-label":r(`History
历史`),children:t("table",{children:[t("thead",{children:[t("tr",{class:"durations",children:[t("th",{scope:"row",children:c>1?V(c):r(`Duration
耗时`)}),s.map(y=>t("td",{title:gs(e,y),children:t("span",{class:Oe(y.state).tone,style:{height:`${pn(y)/c*100}%`}})},Xo(y)))]}),t("tr",{class:"dues",children:[t("th",{scope:"row",children:r(`Due
计划时间`)}),s.map((y,v)=>t("td",{children:v%Uu===0&&t("span",{children:Ne(An(y),m).slice(h,b)})},v))]}),t("tr",{class:"outcomes",children:[t("th",{scope:"row",children:r(`Outcome
结果`)}),s.map((y,v)=>t("th",{scope:"col",children:t(Al,{state:Sr(y.state,y.reason),to:bs(e,y),label:gs(e,y),stop:v===s.length-1})},Xo(y)))]})]}),t("tbody",{children:[d(i),n.slice(i,l).map((y,v)=>t(Zu,{id:e,columns:s,task:y,row:i+v},y)),d(n.length-l)]})]})})}var Rl={factor:1.5,by:1e3};function Yu(e,n){let o=s=>{let a=pn(s);return a?t("span",{class:"spaced",children:[t(Ve,{run:s}),n>0&&a>n*Rl.factor&&a>n+Rl.by&&t("small",{class:"warn-text",children:r(`{n}× usual
平时的 {n} 倍`,{n:Math.round(a/n*10)/10})})]}):t(ke,{})};return[{title:r(`Due
计划时间`),width:he,cell:s=>t("a",{href:bs(e,s),children:t(S,{at:An(s),job:e})})},{title:r(`Outcome
结果`),width:200,cell:s=>t("span",{class:"spaced",children:[t(to,{state:s.state,reason:s.reason}),s.count>1&&`×${A(s.count)}`]})},{title:r(`Duration
耗时`),width:170,cell:o},{title:r(`Cause
原因`),cell:s=>t(vt,{of:["failed","cancelled","healed"].includes(s.state)?{failure:s.cause}:s,job:e})}]}function Ll({id:e}){let n=Math.min(we("runs")||50,1e3),o={on:["run","fire","job"],job:e},s=T(ee(e,"/grid",{runs:n}),o),a=T(ee(e,"/why",{lang:fe.value}),{...o,every:5e3}).data,i=Qu(s.data?.columns??[]),l=t(f,{children:[i>0&&t("span",{class:"muted",children:r(`Usually takes {duration}
通常耗时 {duration}`,{duration:V(i)})}),t(Je,{label:r(`Due times
计划时间`),value:String(n),options:Gu.map(c=>[c,c]),onChange:c=>W(N({runs:c}))})]});return t(f,{children:[t(pe,{of:s.data}),t(R,{title:r(`Recent due times
最近的计划时间`),actions:l,children:t(M,{of:s,children:c=>c.columns.length===0?t(B,{children:c.incomplete?r(`No runs of this job are stored.
没有保存该作业的任何运行。`):r(`The job has not been due and has not run yet.
尚未到期，也未运行过。`)}):t(Ku,{id:e,grid:c})})}),!!s.data?.columns.length&&t(I,{label:r(`Due times
计划时间`),columns:Yu(e,i),rows:s.data.columns,keyOf:Xo,empty:""}),a&&t(R,{title:r(`Current status
当前情况`),children:t(un,{why:a,job:e})}),t(Qo,{})]})}var fn={width:176,height:44},Zo={x:56,y:14},Ko=16,ep=2e4;function ys(e){let n=new Map(e.map(({name:o},s)=>[o,s]));return e.map(({depends_on:o=[]})=>[...new Set(o)].flatMap(s=>n.get(s)??[]))}function ws(e){let n=e.map(()=>0),o=e.map(i=>i.length),s=e.map(()=>[]);e.forEach((i,l)=>i.forEach(c=>s[c]?.push(l)));let a=o.flatMap((i,l)=>i===0?[l]:[]);for(let i of a)for(let l of s[i]??[])n[l]=Math.max(n[l]??0,(n[i]??0)+1),(o[l]=(o[l]??0)-1)===0&&a.push(l);return n}function tp(e){for(let o of e)o.y=o.sources.reduce((s,a)=>s+a.y,0)/(o.sources.length||1);e.sort((o,s)=>o.y-s.y);let n=[];e.forEach((o,s)=>{let a={first:s,count:1,top:o.y-o.height/2,height:o.height};for(let i;(i=n.at(-1))&&i.top+i.height>a.top;n.pop()){let l=i.count+a.count,c=(i.top*i.count+(a.top-i.height)*a.count)/l;a={first:i.first,count:l,top:c,height:i.height+a.height}}n.push(a)});for(let o of n){let s=o.top;for(let a of e.slice(o.first,o.first+o.count))a.y=s+a.height/2,s+=a.height}}function vs(e,n=[]){let o=ys(e),s=ws(o),a=[],i=[];s.forEach((y,v)=>i[y]=Math.max(i[y]??fn.width,n[v]??0));let l=[Ko];for(let y of i)l.push((l.at(-1)??0)+y+Zo.x);let c=(y,v,w)=>{let $={x:l[y]??0,y:0,width:i[y]??0,height:v,sources:w};return(a[y]??=[]).push($),$},m=s.map(y=>c(y,fn.height+Zo.y,[])),d=0,u=o.flatMap((y,v)=>y.map(w=>{let[$=0,ne=0]=[s[w],s[v]],re=[],ge=m.slice(w,w+1);if(d+ne-$<=ep)for(let U=$+1;U<ne;U++,d++)re.push(...ge=[c(U,Zo.y,ge)]);return m[v]?.sources.push(...ge),{from:w,to:v,through:re}}));a.forEach(tp);let p=a.flat(),h=p.reduce((y,v)=>Math.min(y,v.y-v.height/2),0)-Ko;for(let y of p)y.y-=h;let b=p.reduce((y,v)=>Math.max(y,v.y+v.height/2),0)+Ko;return{places:m,edges:u,width:(l.at(-1)??0)-Zo.x+Ko,height:b}}var Ol=300,Nl=100,ks=e=>e.replace(/\d+/g,"*");function $l(e){let n=ys(e),o=ws(n),s=Math.ceil((o.reduce((c,m)=>Math.max(c,m),0)+1)/Nl),a=e.map(({name:c},m)=>`${o[m]??0} ${ks(c)}`),i=new Set(a).size<=Nl?a:o.map(c=>String(Math.floor(c/s))),l=new Map;return i.forEach((c,m)=>{let d=l.get(c)??{members:[],stems:new Set,before:new Set};l.set(c,d),d.members.push(m),d.stems.add(ks(e[m]?.name??""));for(let u of n[m]??[])i[u]!==c&&d.before.add(i[u]??"")}),[...l].map(([c,{members:m,stems:d,before:u}])=>{let p=e[m[0]??0]?.name??"",h=m.length===1?p:d.size===1?ks(p):`${p}, …`;return{name:c,label:h,members:m,depends_on:[...u]}})}function np(e,n,o){let s=a=>{if(!a.ctrlKey&&!a.metaKey)return;a.preventDefault();let i=a.deltaY*(a.deltaMode===WheelEvent.DOM_DELTA_PIXEL?1:16);n(1.008**-Math.min(Math.max(i,-30),30),{x:a.clientX,y:a.clientY})};e.addEventListener("wheel",s,{passive:!1,signal:o})}function op(e,n,o){let s=0,a=i=>{let[l,c]=i.touches,m=l&&c?Math.hypot(l.clientX-c.clientX,l.clientY-c.clientY):0;l&&c&&i.cancelable&&i.preventDefault(),l&&c&&i.type==="touchmove"&&s>0&&m>0&&n(m/s,{x:(l.clientX+c.clientX)/2,y:(l.clientY+c.clientY)/2}),s=m};e.addEventListener("touchstart",a,{passive:!1,signal:o}),e.addEventListener("touchmove",a,{passive:!1,signal:o})}function rp(e,n){let o,s=!1,a=c=>{let m=c.target===e&&(c.offsetX>=e.clientWidth||c.offsetY>=e.clientHeight);s=!1,!(c.button!==0||m)&&(o={x:c.clientX,y:c.clientY,left:e.scrollLeft,top:e.scrollTop})},i=c=>{if(c.buttons!==1&&(o=void 0),!o)return;let[m,d]=[c.clientX-o.x,c.clientY-o.y];s||=Math.hypot(m,d)>4,s&&e.scrollTo(o.left-m,o.top-d)},l=c=>{let m=c.detail===0;!s||m||(c.preventDefault(),c.stopPropagation())};e.addEventListener("mousedown",a,{signal:n}),e.addEventListener("click",l,{capture:!0,signal:n}),e.addEventListener("dragstart",c=>c.preventDefault(),{signal:n}),addEventListener("mousemove",i,{signal:n}),addEventListener("mouseup",()=>o=void 0,{signal:n})}function El(e,n){let o=new AbortController;return np(e,n,o.signal),op(e,n,o.signal),rp(e,o.signal),()=>o.abort()}var Fl=2,sp=.25,ap=.6,ip=200,jl=e=>({x:e.clientWidth/2,y:e.clientHeight/2}),Dl=(e,{width:n,height:o})=>Math.min((e.offsetWidth-2)/n,(e.offsetHeight-2)/o,1),lp=(e,{width:n,height:o},s)=>({x:Math.max(e.clientWidth-n*s,0)/2,y:Math.max(e.clientHeight-o*s,0)/2});function cp(e,n,o,s,a){let{left:i,top:l}=e.getBoundingClientRect(),c=a?{x:a.x-i,y:a.y-l}:jl(e),m=lp(e,n,o),d={x:(e.scrollLeft+c.x-m.x)/o,y:(e.scrollTop+c.y-m.y)/o},u=Math.min(Dl(e,n),sp);return{scale:Math.min(Math.max(o*s,u),Fl),at:d,on:c}}function mp(){let e=Number(g("zoom"));return e>=1e-4&&e<=Fl?e:1}function Il(e,n){let[o,s]=C(()=>({scale:mp()})),{scale:a}=o,i=z(a);me(()=>{let{scale:c,at:m,on:d}=o;i.current=c,m&&d&&e.current?.scrollTo(m.x*c-d.x,m.y*c-d.y),e.current?.dispatchEvent(new Event("scroll"))},[e,o]),K(()=>{let c=setTimeout(()=>Se({zoom:a===1?null:Number(a.toPrecision(4))}),ip);return()=>clearTimeout(c)},[a]);let l=de(()=>{let c=m=>{e.current&&s(m(e.current,i.current))};return{zoom:(m,d)=>c((u,p)=>cp(u,n,p,m,d)),fit:()=>c(m=>({scale:Dl(m,n)})),show:({x:m,y:d,width:u},p)=>c((h,b)=>({scale:p&&b<ap?1:b,at:{x:m+u/2,y:d},on:jl(h)}))}},[e,n]);return me(()=>e.current?El(e.current,l.zoom):void 0,[e,l]),{scale:a,...l}}var hn=400,Yo=600,Ml=800,dp=.2,up=5,er=(e,n,o=n)=>o.x+o.width>=e.x&&n.x<=e.x+e.width&&Math.max(n.y,o.y)>=e.y&&Math.min(n.y,o.y)<=e.y+e.height;function pp(e,n,o){let{x:s,y:a}={x:e.x+e.width,y:e.y},i=`M${s} ${a}`;for(let l of[...n,o]){let c=(s+l.x)/2;i+=`C${c} ${a} ${c} ${l.y} ${l.x} ${l.y}`,[s,a]=[l.x+l.width,l.y],i+=l===o?"m-6 -4l6 4l-6 4":`H${s}`}return i}function fp(e,{edges:n,places:o}){let[s,a]=[[],[]],i=n.length<Yo?Yo:Yo/10;for(let{from:l,to:c,through:m}of n){let[d,u]=[o[l],o[c]];if(!d||!u||!er(e,d,u))continue;let[p,h]=er(e,d)&&er(e,u)?[s,Yo*2]:[a,i];p.length<h&&p.push(pp(d,m,u))}return[...s,...a].join("")}function hp({vertices:e,scale:n}){let o={idle:"",good:"",warn:"",busy:"",bad:""};for(let[{x:s,y:a,width:i},{state:l="",unmatched:c}]of e){let{tone:m}=Oe(c?"":l),d=l==="failed"||l==="running"?up/n:0,u=Math.max(fn.height,d);o[m]+=`M${s} ${a-u/2}h${Math.max(i,d)}v${u}H${s}z`}return t(f,{children:Object.entries(o).map(([s,a])=>t("path",{class:`marks ${s}`,d:a},s))})}function gp({place:e,of:n,to:o,current:s}){let{name:a,state:i,detail:l,note:c,group:m,unmatched:d}=n,{tone:u,icon:p}=Oe(i??""),h={left:`${e.x}px`,top:`${e.y-fn.height/2}px`,width:`${e.width}px`,height:`${fn.height}px`};return t("a",{href:o,class:`vertex ${u} ${m?"group":""} ${d?"unmatched":""}`,style:h,title:c?`${a}: ${c}`:a,"data-state":i,"aria-current":s||void 0,children:[t(se,{name:p}),t("strong",{children:a}),t("small",{children:[i&&L(i),l].filter(Boolean).join(" · ")})]})}function Jl({scroller:e,camera:{scale:n,zoom:o},layout:s,boxes:a,linkAt:i,current:l}){let c=so(e),[m,d]=C(0),[u,p]=C(0),h=({currentTarget:$})=>{d($.scrollLeft-$.scrollLeft%hn),p($.scrollTop-$.scrollTop%hn)},b={x:m-hn,y:u-hn,width:c.width+3*hn,height:c.height+3*hn},y={x:b.x/n,y:b.y/n,width:b.width/n,height:b.height/n},v=s.places.flatMap(($,ne)=>a[ne]&&er(y,$)?[[$,a[ne],ne]]:[]),w=v.length>Ml||n<dp;return t("div",{class:"graph",ref:e,style:{height:`${s.height+20}px`},tabIndex:0,role:"group","aria-label":r(`Graph
依赖图`),onScroll:h,children:t("div",{class:w?"miniature":void 0,style:{width:`${s.width*n}px`,height:`${s.height*n}px`},onClick:w?$=>o(1/n,{x:$.clientX,y:$.clientY}):void 0,children:[t("svg",{"aria-hidden":!0,width:b.width,height:b.height,viewBox:`${y.x} ${y.y} ${y.width} ${y.height}`,style:{left:`${b.x}px`,top:`${b.y}px`},children:[v.length<=Ml&&t("path",{d:fp(y,s)}),w&&t(hp,{vertices:v,scale:n})]}),t("div",{style:{transform:`scale(${n})`},children:!w&&v.map(([$,ne,re])=>t(gp,{place:$,of:ne,to:i(re),current:re===l},re))})]})})}var Bl=1.4,bp=["running","pending","waiting","failed"];function yp(e,{places:n}){let o=bp.find(s=>e.some(a=>a.state===s));return o?n.filter((s,a)=>e[a]?.state===o).sort((s,a)=>s.x-a.x)[0]:n[0]}function wp(e,n,o){let s=g("run"),a=z(void 0);me(()=>{let l=new AbortController;for(let c of["pointerdown","pointermove","wheel","focusin"])e.current?.addEventListener(c,()=>a.current=s,{passive:!0,signal:l.signal});return()=>l.abort()},[e,s]);let i=z(void 0);me(()=>{let l=i.current!==n;i.current=n,o&&(l||a.current!==s)&&n(o)},[n,o,s])}function vp({camera:{scale:e,zoom:n,fit:o}}){return t("div",{class:"choice",role:"group","aria-label":r(`Zoom
缩放`),children:[t("button",{"data-key":"-","aria-label":r(`Zoom out
缩小`),title:`${r(`Zoom out
缩小`)} (-)`,onClick:()=>n(1/Bl),children:t(se,{name:"dash"})}),t("button",{class:"scale","data-key":"1",title:`${r(`Actual size
实际大小`)} (1)`,onClick:()=>n(1/e),children:[Math.max(Math.round(e*100),1),"%"]}),t("button",{"data-key":"+","aria-label":r(`Zoom in
放大`),title:`${r(`Zoom in
放大`)} (+)`,onClick:()=>n(Bl),children:t(se,{name:"plus"})}),t("button",{"data-key":"0",title:`${r(`Show the whole graph
显示整个依赖图`)} (0)`,onClick:o,children:r(`Fit
适应窗口`)})]})}function xs({layout:e,boxes:n,linkAt:o,found:s,current:a}){let i=z(null),l=z(null),c=Il(l,e),{show:m}=c,d=e.places[s??-1];return wp(i,m,d?void 0:yp(n,e)),me(()=>d&&m(d,!0),[m,d]),t("div",{class:"explorer",ref:i,children:[t(vp,{camera:c}),t(Jl,{scroller:l,camera:c,layout:e,boxes:n,linkAt:o,current:s??a})]})}J(["off","已关闭"]);var Ts=e=>we("match")%Math.max(e,1);function ql({matches:e,found:n}){let o=Ts(e),s=a=>Se({match:(o+a+e)%e||null});return t("div",{class:"graph-search",role:"search","aria-label":r(`Find a task
查找任务`),children:[t("input",{type:"search",name:"find","data-key":"/","aria-label":r(`Find a task
查找任务`),placeholder:r(`Find a task
查找任务`),spellcheck:!1,autocomplete:"off",value:g("find"),onInput:a=>Se({find:a.currentTarget.value,match:null}),onKeyDown:a=>a.key==="Enter"&&!a.isComposing&&n&&s(a.shiftKey?-1:1)}),t("span",{class:"clip",role:"status",children:n?t("a",{href:n.link,title:n.name,children:[A(o+1)," / ",A(e),": ",n.name]}):g("find").trim()&&r(`Matches: {count}
匹配项：{count}`,{count:e})}),n&&e>1&&t("div",{class:"choice",children:[t("button",{"aria-label":r(`Previous match
上一个匹配项`),title:r(`Previous match
上一个匹配项`),onClick:()=>s(-1),children:t(se,{name:"left"})}),t("button",{"aria-label":r(`Next match
下一个匹配项`),title:r(`Next match
下一个匹配项`),onClick:()=>s(1),children:t(se,{name:"right"})})]})]})}var zl=["failed","running","cancelled","upstream_failed","pending","waiting","succeeded","skipped"];function gt(e="skipped"){return zl.indexOf(zl.includes(e)?e:"running")}var tr=e=>e.toLowerCase().split(/\s+/).filter(Boolean);function Ln(e,n){let o=e.toLowerCase();return n.every(s=>o.includes(s))}var Wl=e=>[...e].sort((n,o)=>gt(n.state)-gt(o.state));function kp(e){let n=Wl(e)[0]?.state;return n?{state:n,detail:`${A(e.filter(o=>o.state===n).length)} / ${A(e.length)}`}:{detail:r(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}}var xp=48;function Hl(e){let n=document.createElement("canvas").getContext("2d");if(!n)return[];let{fontSize:o,fontFamily:s}=getComputedStyle(document.body);return n.font=`600 ${o} ${s}`,e.map(a=>Math.ceil(n.measureText(a).width)+xp)}function Vl({tasks:e,linkOf:n}){return t(I,{label:r(`Tasks
任务`),tall:!0,columns:[{title:r(`Task
任务`),text:({name:o})=>o,cell:o=>t("a",{href:n(o),children:o.name})},{title:r(`State
状态`),width:160,cell:({state:o})=>o&&t(P,{state:o})},{title:r(`Depends on
依赖`),cell:({depends_on:o=[]})=>o.slice(0,20).join(", ")+(o.length>20?", …":"")}],rows:Wl(e),keyOf:({name:o})=>o,empty:r(`No task matches the search.
没有匹配的任务。`)})}function Tp(e,n){return g("graph")==="table"?"table":e&&!n&&g("graph")!=="all"?"groups":"all"}function Cp({form:e,large:n}){let o=[...n?[["groups",r(`Groups
分组`)]]:[],["all",r(`All tasks
全部任务`)],["table",r(`Table
表格`)]],s=a=>W(N({graph:a,group:null,zoom:null,...a==="groups"&&{find:null}}));return t(Je,{label:r(`Graph
依赖图`),value:e,options:o,onChange:s})}function Sp({tasks:e,shape:n,linkOf:o}){let{groups:s,layout:a}=de(()=>{let d=$l(e);return{groups:d,layout:vs(d,Hl(d.map(({label:u})=>u)))}},[n]),i=d=>d?.members.flatMap(u=>e[u]??[])??[],l=s.map(d=>{let u=i(d);return u[0]&&u.length===1?u[0]:{name:d.label,...kp(u),group:!0}}),c=d=>{let[u,p]=i(s[d]);return u&&!p?o(u):N({group:s[d]?.name})},m=s.findIndex(({name:d})=>d===g("group"));return t(f,{children:[t(xs,{layout:a,boxes:l,linkAt:c,current:m}),m>=0&&t(Vl,{tasks:i(s[m]),linkOf:o},m)]})}function _p({tasks:e,shape:n,linkOf:o,current:s,words:a,found:i}){let l=de(()=>vs(e,Hl(e.map(({name:c})=>c))),[n]);return t(xs,{layout:l,boxes:e.map(c=>Ln(c.name,a)?c:{...c,unmatched:!0}),linkAt:c=>o(e[c]??{name:""}),found:i&&e.indexOf(i),current:e.findIndex(({name:c})=>c===s)})}function nr(e){let{tasks:n,linkOf:o}=e,s=tr(g("find")),a=n.length>Ol,i=Tp(a,s.length>0),l=n.filter(({name:m})=>Ln(m,s)),c=i==="all"&&s.length>0?l[Ts(l.length)]:void 0;return t("div",{class:"graph-frame",children:[t("div",{class:"card-foot",children:[t(ql,{matches:l.length,found:c&&{name:c.name,link:o(c)}}),t("span",{class:"muted",children:r(`{n} task|{n} tasks
{n} 个任务`,{n:n.length})}),t(Cp,{form:i,large:a})]}),i==="table"&&t(Vl,{tasks:l,linkOf:o}),i==="groups"&&t(Sp,{...e}),i==="all"&&t(_p,{...e,words:s,found:c})]})}function Pp({items:e,state:n,running:o,wait_driver:s}){let a=e?e.find(i=>i.wait)?.wait?.kind:n==="running"?s:void 0;if(!(o>0))return a==="job"||a==="run"||a==="wait"?"other_job":a}function Cs(e){let{name:n,depends_on:o,state:s,reason:a,shards:i,done:l,duration:c}=e,m=Pp(e),d=e.items?.find(p=>p.wait)?.waiting_cause;if(m)return{name:n,depends_on:o,state:"waiting",detail:L(m),note:d&&ro(d)};if(s==="skipped")return{name:n,depends_on:o,state:s,detail:a,note:a};if(e.marked_done)return{name:n,depends_on:o,state:s,detail:r(`Marked as done
标记为完成`)};let u=c&&V(_e(c));return{name:n,depends_on:o,state:s,detail:i>1?`${A(l)} / ${A(i)}`:u}}function Ul({id:e,job:n}){let{namespace:o,name:s}=Ce(e),a=_("/v1/runs",{namespace:o,job:s,state:"running,succeeded,failed,cancelled",per_page:20}),i=T(n?a:null,{on:["run"],job:e}).data?.items??[],l=g("run")||i[0]?.id,c=T(l?xe(l,"",{brief:!0}):null,y=>({on:["run"],run:l,every:y?.state==="running"?700:void 0})),m=c.data,d=m?.tasks?.map(Cs),u=new Map(d?.map(y=>[y.name,y])),p=g("run")&&m?m.version:n?.version,h=p===m?.version?d:n?.spec?.tasks.map(({name:y,depends_on:v,driver:w})=>({...u.get(y)??{name:y,detail:w},depends_on:v}));if(!h)return t(B,{children:r(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)});let b=i.length>0&&t(f,{children:[m&&m.version!==n?.version&&t("span",{class:"muted",children:r(`States are from a run of version {version}
状态来自版本 {version} 的运行`,{version:String(m.version)})}),t(te,{id:m?.id}),t("select",{"aria-label":r(`Run
运行`),value:g("run"),onChange:y=>W(N({run:y.currentTarget.value})),children:[t("option",{value:"",children:r(`Latest run
最近一次运行`)}),i.map(y=>t("option",{value:y.id,children:[Et(O(Zt(y)),G(e))," · ",L(Yn(y))]},y.id))]})]});return t(R,{title:r(`Tasks
任务`),actions:b,children:[t(ue,{of:c}),t(nr,{tasks:h,shape:`${p??0} ${h.length}`,linkOf:y=>m&&u.has(y.name)?nt(m.id,{task:y.name}):Le(e,"source")})]})}function Rp({id:e,block:n}){let o={expr:n.cron,tz:n.timezone},[s,a]=e.split("/"),i=_("/v1/cron",{...o,namespace:s,job:a,n:1,lang:fe.value}),l=T(n.cron?i:null).data?.words,c=u=>u&&t(S,{at:u,job:e}),m=n.blackout?.map(({cron:u,duration:p,from:h,to:b},y)=>t("div",{children:u?r(`{cron} for {duration}
{cron}，持续{duration}`,{cron:u,duration:ft(p)}):[c(h)," – ",c(b)]},y)),d=n.cron&&t(f,{children:[l," ",t("a",{class:"mono",href:_("/ui/cron",o),children:n.cron})]});return t(ae,{rows:[[r(`Cron
Cron`),d],[r(`Every
间隔`),ft(n.every)],[r(`First time
首次时间`),n.from],[r(`Only on
仅限日期`),n.only_on&&[n.only_on,n.otherwise&&`otherwise = ${n.otherwise}`].filter(Boolean).join(", ")],[r(`Specific times
单次时间`),n.at?.length],[r(`Time zone
时区`),n.timezone??"UTC"],[r(`Parameters
参数`),n.params&&t(rt,{of:n.params})],[r(`Jitter
随机延迟`),ft(n.jitter)],[r(`Overlap
重叠策略`),n.overlap&&L(n.overlap)],[r(`Start deadline
启动期限`),ft(n.start_deadline)],[r(`From
从`),c(n.not_before)],[r(`Until
至`),c(n.not_after)],[r(`Blackouts
禁止时段`),m]]})}function Ap({id:e,shift:n}){let{kind:o,from:s,to:a,affected:i,times:l,timezone:c}=n,m={from:s,to:a,zone:kr(c),date:Ot(Ne(Date.parse(n.at),c).slice(0,10),{month:"long",day:"numeric"})},d=o==="gap"?l.length>0?r(`The clock change skips a scheduled time. The job runs right after the change:
作业的计划时间落在被跳过的时段内，将在其后立即运行：`):r(`The clock change skips a scheduled time, and the job does not run for it.
作业的计划时间落在被跳过的时段内，不会运行。`):r(`A scheduled time occurs twice. The job runs at:
作业的计划时间会出现两次，实际运行于：`);return t("li",{"data-shift":o,children:[t(P,{state:i?"late":"none",children:L(o)}),t("div",{children:[o==="gap"?r(`On {date} the clocks of {zone} go forward from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨快到 {to}。`,m):r(`On {date} the clocks of {zone} go back from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨回到 {to}。`,m)," ",i?d:r(`No scheduled time is affected.
不影响此作业。`)," ",t("span",{class:"spaced",children:l.map(u=>t(S,{at:u,job:e},u))})]})]})}function Ql(e){let n=a=>e.reduce((i,l)=>i+(l[a]??0),0),[o,s]=[n("excluded"),n("blackout")-n("excluded")];return[r(`due {n} time|due {n} times
计划 {n} 次`,{n:n("count")}),s>0?r(`{n} in a blackout
{n} 次在禁止时段内`,{n:s}):"",o>0?r(`{n} excluded by the calendar
{n} 次被日历排除`,{n:o}):""].filter(Boolean)}var Xl=e=>[Ot(e.date,{dateStyle:"full"}),...Ql([e])].join(" · "),Gl={ArrowLeft:-1,ArrowRight:1,ArrowUp:-7,ArrowDown:7};function Lp({calendar:{days:e,changes:n},chosen:o,today:s}){let a=Math.max(...e.map(d=>d.count)),i=Array.from({length:12},(d,u)=>e.filter(({date:p})=>Number(p.slice(5,7))===u+1)),l=Array.from({length:7},(d,u)=>Ot(`2024-01-0${u+1}`,{weekday:"narrow"})),c=d=>{let u=o&&d.key in Gl?e[e.indexOf(o)+(Gl[d.key]??0)]:void 0;u&&(d.preventDefault(),Se({day:u.date}),d.currentTarget.querySelector(`[value="${u.date}"]`)?.focus())},m=(d,u)=>{let p=n.find(({date:y})=>y===d.date),h=[d.count-d.blackout>a/2?"due most":d.count>d.blackout&&"due",d.blackout>0&&"hatched",p&&"shift"],b=Xl(d)+(p?` · ${L(p.kind)}`:"");return t("button",{value:d.date,class:h.filter(Boolean).join(" "),style:u===0?{gridColumnStart:new Date(d.date).getUTCDay()||7}:void 0,title:b,"aria-label":b,"aria-pressed":d===o,"aria-current":d.date===s?"date":void 0,tabIndex:d===o?0:-1,onClick:()=>Se({day:d.date}),children:u+1},d.date)};return t("div",{class:"year",onKeyDown:c,children:i.map((d,u)=>t("div",{class:"month",children:[t("h3",{children:d[0]&&Ot(d[0].date,{month:"long"})}),l.map((p,h)=>t("small",{"aria-hidden":!0,children:p},h)),d.map(m)]},u))})}function Np({id:e,day:n}){let o=n.times??[];return t("div",{class:"day","aria-live":"polite",children:[t("strong",{children:Xl(n)}),t("span",{class:"spaced",children:[o.map(({time:s,blackout:a,excluded:i})=>t("span",{class:a?"tag hatched":"tag",children:[t(S,{at:s,job:e})," ",a&&L(i?"calendar":"blackout")]},s)),n.count>o.length&&r(`and {n} more
另有 {n} 项`,{n:n.count-o.length})]})]})}function Op({id:e}){let n=Ne(zn.value,G(e)).slice(0,10),o=we("year")||Number(n.slice(0,4)),s=da.value==="job"?null:G(),a=T(ee(e,"/calendar",{year:o,tz:s}),{on:["job"],job:e,every:36e5}),i=(d,u)=>t("a",{class:"button icon-button",href:N({year:o+d,day:null}),"aria-label":u,title:u,children:t(se,{name:d<0?"left":"right"})}),l=a.data?.days??[],c=l.find(({date:d})=>d===g("day"))??l.find(({date:d})=>d===n)??l[0],m=t(f,{children:[t("span",{class:"muted",children:[Ql(l).join(" · ")," · ",r(`dates in {zone}
按 {zone} 日期`,{zone:kr(a.data?.timezone??"")})]}),i(-1,r(`Previous year
上一年`)),i(1,r(`Next year
下一年`))]});return t(R,{title:o,actions:m,children:t(M,{of:a,children:d=>t(f,{children:[c&&t(Np,{id:e,day:c}),t(Lp,{calendar:d,chosen:c,today:n}),t("ul",{class:"legend card-foot","aria-label":r(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch day-due"})," ",L("due")]}),t("li",{children:[t("span",{class:"swatch hatched"})," ",l.some(u=>u.excluded)?r(`excluded by the calendar, or in a blackout
被日历排除，或在禁止时段内`):L("blackout")]}),t("li",{children:[t("span",{class:"swatch shift"})," ",r(`clock change
时钟调整`)]}),t("li",{children:r(`Past days are calculated from the current version. The ledger shows the actual outcomes.
过去的日期按当前版本推算，实际结果请见台账。`)})]}),t("ul",{class:"list shifts",children:d.changes.map(u=>t(Ap,{id:e,shift:u},`${u.at} ${u.timezone}`))}),d.notes?.map(u=>t(k,{tone:"info",children:u},u))]})})})}function Zl({id:e,job:n}){let o=n?.spec?.schedules??[];return n?o.length===0?t(B,{children:r(`The job has no schedule. It is started manually, by a trigger, or after another job.
没有计划：由手动、触发器或上游作业启动。`)}):t(f,{children:[o.map((s,a)=>t("div",{class:"card padded",children:t(Rp,{id:e,block:s})},a)),t(Op,{id:e})]}):t(B,{children:r(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)})}function Kl({id:e}){let n=g("form")==="json"?"json":"hcl",o=T(ee(e,"/source",{version:we("version")||null,form:n}),{on:["job"],job:e}),s=o.data,a=[["hcl",r(`Original source
应用时的原文`)],["json",r(`Effective settings
实际生效`)]];return t(R,{title:s?[r(`Version {version}
版本 {version}`,{version:String(s.version)}),s.file].filter(Boolean).join(" · "):r(`Source
源码`),actions:t(Je,{label:r(`Source
源码`),value:n,options:a,onChange:i=>W(N({form:i}))}),class:"source",children:t(M,{of:o,children:({text:i,verified:l})=>t(f,{children:[!l&&t(k,{tone:"info",children:r(`This source uses variables, so it cannot be compared with the job's effective settings.
此配置块使用了变量，无法与实际生效的内容核对。`)}),t(on,{label:r(`Source
源码`),text:i})]})})})}var Ae=(e="")=>_e(e)||0,bt=({of:e})=>e?t(f,{children:V(Ae(e))}):t(ke,{});function Nn({of:e}){if(!e?.before)return t(ke,{});let n=Math.round((Ae(e.usual)/Ae(e.before)-1)*100),o=`${n<0?"−":"+"}${Math.abs(n)}%`;return e.slowdown?t(P,{state:"slow",children:[r(`{duration} slower
变慢 {duration}`,{duration:V(Ae(e.slowdown))})," ",t("span",{class:"trend-share",children:["(",o,")"]})]}):t("span",{class:"muted",children:o})}function or(){return t("small",{class:"muted",children:r(`The last successes of the period are compared with the first. A task is slower if it consistently takes 25% and one second more.
比较该时段内最后几次与最初几次成功的耗时。耗时持续增加至少 25% 且至少一秒的任务视为变慢。`)})}var On=["succeeded","failed","cancelled"],Mt=({from:e,to:n},o)=>(o-O(e))/(O(n)-O(e))*100;function Ss(e,n){let[o,s,a]=[O(n.from),O(n.to),Vt(e.timezone)];return s-o<=la?`${$t(o,a)} ${Ne(o,a).slice(11,16)}`:s-o<2*ca?$t(o,a):`${$t(o,a)} – ${$t(s-1,a)}`}function rr({job:e},{from:n,to:o}){return _("/ui/runs",{job:e.name,ns:e.namespace,from:n,to:o,state:On.join(",")})}var _s=(e,n)=>e.days.find(({from:o})=>o===n.from)?.runs??0;function Ps(e,n){let{median:o,longest:s}=n;return[Ss(e,n),r(`{n} run|{n} runs
{n} 次运行`,{n:_s(e,n)}),...On.map(a=>n[a]>0&&`${A(n[a])} ${L(a)}`),o&&r(`median {duration}
中位数 {duration}`,{duration:V(Ae(o))}),s&&r(`longest {duration}
最长 {duration}`,{duration:V(Ae(s))})].filter(Boolean).join(" · ")}function Yl(e){let n=o=>Math.max(0,...e.map(s=>Ae(s[o])));return Math.min(n("longest"),2*n("median")||1/0)||1}function $p(e,{from:n,to:o}){let s=Mt(e,O(n));return{left:`${s}%`,width:`${Mt(e,O(o))-s}%`}}var ec=(e,n)=>`${Math.min(Ae(e)/n,1)*100}%`;function Ep({period:e,ceiling:n}){return t(f,{children:[t("span",{class:"trend-durations",children:[e.longest&&t("span",{class:"trend-longest",style:{height:ec(e.longest,n)}}),e.median&&t("span",{class:"trend-median",style:{height:ec(e.median,n)}})]}),t("span",{class:"trend-results",children:On.map(o=>e[o]>0&&t("span",{class:Oe(o).tone,style:{flexGrow:e[o]}},o))})]})}function Fp({trend:e}){let n=Vt(e.timezone),o=Ea(O(e.from),O(e.to),n,innerWidth<760?3:9);return t("div",{class:"trend-times","aria-hidden":!0,children:o.filter(({time:s})=>Mt(e,s)<90).map(({time:s,unit:a})=>t("span",{style:{left:`${Mt(e,s)}%`},children:a==="minute"?Ne(s,n).slice(11,16):$t(s,n)},s))})}function jp(){return t("ul",{class:"legend","aria-label":r(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch trend-median"})," ",r(`Median of successes
成功耗时中位数`)]}),t("li",{children:[t("span",{class:"swatch trend-longest"})," ",r(`Longest
最长耗时`)]}),On.map(e=>t("li",{children:[t("span",{class:`swatch trend-result ${Oe(e).tone}`})," ",L(e)]},e))]})}function Rs({trend:e,periods:n,label:o}){let[s,a]=C(),i=n.find(({from:m})=>m===s)??n.at(-1),l=Yl(n),c=m=>{let d=[...m.currentTarget.querySelectorAll("a")],u=d.findIndex(b=>b===m.target),h={ArrowLeft:u-1,ArrowRight:u+1,Home:0,End:d.length-1}[m.key];h===void 0||m.altKey||(m.preventDefault(),d[h]?.focus())};return t("div",{class:"trend-chart",children:[t("div",{class:"trend-scale","aria-hidden":!0,children:[t("span",{children:V(l)}),t("span",{children:V(l/2)}),t("span",{children:"0"})]}),t("div",{class:"trend-plot",role:"group","aria-label":o,onKeyDown:c,children:n.map(m=>t("a",{href:rr(e,m),style:$p(e,m),"aria-label":Ps(e,m),tabIndex:m===i?0:-1,onFocus:()=>a(m.from),onPointerEnter:()=>a(m.from),children:t(Ep,{period:m,ceiling:l})},m.from))}),t(Fp,{trend:e}),t("div",{class:"trend-foot",children:[t("span",{class:"trend-readout",children:i&&Ps(e,i)}),t(jp,{})]})]})}function tc({trend:e,periods:n}){let o=Math.max(1,...n.map(({median:a})=>Ae(a))),s=(a,i,l)=>{let c=Mt(e,O(a.from));return`M${c} ${i}v${-l}h${(Mt(e,O(a.to))-c)*.8}v${l}z`};return t("svg",{class:"trend-small",viewBox:"0 0 100 24",preserveAspectRatio:"none","aria-hidden":"true",children:[t("path",{d:n.map(a=>s(a,20,Ae(a.median)/o*20)).join("")}),t("path",{class:"bad",d:n.map(a=>a.failed>0?s(a,24,3):"").join("")})]})}function nc({trend:e,periods:n,label:o}){let s=[{title:r(`Period
时间范围`),width:220,cell:a=>Ss(e,a)},{title:r(`Runs
运行`),cell:a=>t("a",{href:rr(e,a),children:A(_s(e,a))})},{title:r(`Median of successes
成功耗时中位数`),cell:({median:a})=>t(bt,{of:a})},{title:r(`Longest
最长耗时`),show:"minor",cell:({longest:a})=>t(bt,{of:a})},{title:r(`Successes
成功次数`),show:"minor",cell:({succeeded:a})=>A(a)},{title:r(`Failures
失败`),cell:({failed:a})=>A(a)},{title:r(`Cancellations
取消次数`),show:"minor",cell:({cancelled:a})=>A(a)}];return t(I,{label:o,columns:s,rows:n.toReversed(),keyOf:({from:a})=>a??"",empty:""})}J(["1 year","1 年"],["24 hours","24 小时"],["30 days","30 天"],["7 days","7 天"],["90 days","90 天"]);var oc={name:"30d",title:"30 days",step:"day"},rc=[{name:"1d",title:"24 hours",step:"hour"},{name:"7d",title:"7 days",step:"day"},oc,{name:"90d",title:"90 days",step:"day"},{name:"365d",title:"1 year",step:"week"}],sc=()=>rc.find(({name:e})=>e===g("range"))??oc;function sr(e){let{name:n,step:o}=sc();return{from:`-${n}`,step:o,tz:e}}function ar(){return t(Je,{label:r(`Period
时间范围`),value:sc().name,options:rc.map(({name:e,title:n})=>[e,r(n)]),onChange:e=>W(N({range:e,row:null}))})}function ac(e,n,o){let s=ee(e,"/trend",{...sr(G(e)),task:o});return T(n?s:null,{on:["run"],job:e,every:5*Gn})}function Dp({id:e,trend:n}){let o=g("task"),s=!!o&&!!n.more_tasks&&!n.tasks.some(({name:u})=>u===o),a=ac(e,s,o).data,i=s&&a||n,l=o?i.tasks.find(({name:u})=>u===o):i,c=o?r(`Task {task}
任务 {task}`,{task:o}):r(`Whole job
整个作业`),m=g("view")==="table"?nc:Rs,d=t(f,{children:[o&&t("a",{href:N({task:null}),children:r(`Show the whole job
显示整个作业`)}),l?.change&&t("span",{class:"muted",children:r(`Usually takes {duration}
通常耗时 {duration}`,{duration:V(Ae(l.change.usual))})}),l?.change?.slowdown&&t(Nn,{of:l.change}),t(Je,{label:r(`Show as
显示方式`),value:m===Rs?"":"table",options:[["",r(`Chart
图表`)],["table",r(`Table
表格`)]],onChange:u=>W(N({view:u}))})]});return t(R,{title:c,actions:d,class:"trend",children:l?.days.length?t(m,{trend:i,periods:l.days,label:r(`Durations and results
耗时与结果`)}):t(B,{children:o?r(`This task has not run in this period.
该任务在此时段内没有运行。`):r(`No run has ended in this period.
此时段内没有已结束的运行。`)})})}function Ip({trend:e}){let n=(a,i,l)=>Ae(l.change?.[a])-Ae(i.change?.[a]),o=e.tasks.toSorted((a,i)=>n("slowdown",a,i)||n("usual",a,i)),s=[{title:r(`Task
任务`),cell:({name:a})=>t("a",{href:N({task:a}),title:a,children:a})},{title:r(`Difference
变化`),width:230,sorted:"descending",cell:({change:a})=>t(Nn,{of:a})},{title:r(`Trend
趋势`),share:22,cell:({days:a})=>t(tc,{trend:e,periods:a})},{title:r(`At first
最初耗时`),width:100,show:"minor",cell:({change:a})=>t(bt,{of:a?.before})},{title:r(`Usually
通常耗时`),width:100,cell:({change:a})=>t(bt,{of:a?.usual})},{title:r(`Failures
失败`),width:90,show:"minor",cell:({days:a})=>A(a.reduce((i,{failed:l})=>i+l,0))}];return t(R,{title:r(`Tasks
任务`),actions:t(or,{}),class:"trend-tasks",children:[t(I,{label:r(`Tasks
任务`),columns:s,rows:o,keyOf:({name:a})=>a,isCurrent:({name:a})=>a===g("task"),empty:""}),e.more_tasks&&t(k,{tone:"info",children:r(`Only {n} of the tasks are listed. Slower tasks are listed first.
仅列出 {n} 个任务，变慢的任务排在最前。`,{n:o.length})})]})}function ic({id:e}){let n=ac(e,!0);return t(f,{children:[t("div",{class:"filters",children:t(ar,{})}),t(pe,{of:n.data}),t(M,{of:n,children:o=>t(f,{children:[t(Dp,{id:e,trend:o}),o.tasks.length>0&&t(Ip,{trend:o})]})})]})}function lc(e){let n=[],[o,s]=[0,0],a=-1;for(let i of e.split(`
`)){let l=/^@@ -(\d+)(?:,\d+)? \+(\d+)/.exec(i),c=i.slice(1).replace(/\r$/,"");if(l)a>=0&&n.push({changed:!1}),[o,s,a]=[Number(l[1]),Number(l[2]),n.length];else{if(a<0)continue;i.startsWith("-")?n.push({left:{line:o++,text:c},changed:!0}):i.startsWith("+")?(n[a++]??={changed:!0}).right={line:s++,text:c}:i.startsWith(" ")&&(a=n.push({left:{line:o++,text:c},right:{line:s++,text:c},changed:!1}))}}return n}var As=2e3;function cc({side:e,change:n}){return t(f,{children:[t("td",{class:"number",children:e?.line}),t("td",{class:e?n:"absent",children:e?.text})]})}function Mp({diff:e}){let n=lc(e.unified);if(n.length+e.changes.length===0)return t(B,{children:r(`These versions are identical.
两个版本相同。`)});let o=({version:s})=>t(f,{children:[t("td",{class:"number"}),t("th",{scope:"col",children:r(`Version {version}
版本 {version}`,{version:String(s)})})]});return t(f,{children:[t("table",{class:"diff","aria-label":r(`Source
源码`),children:[t("thead",{children:t("tr",{children:[o(e.from),o(e.to)]})}),t("tbody",{children:n.slice(0,As).map(({left:s,right:a,changed:i},l)=>t("tr",{children:[t(cc,{side:s,change:i?"removed":""}),t(cc,{side:a,change:i?"added":""})]},l))})]}),n.length>As&&t(B,{children:r(`and {n} more
另有 {n} 项`,{n:n.length-As})}),!e.verified&&t(k,{tone:"info",children:r(`The source of a version uses variables, so it cannot be compared with the job's effective settings. The attributes below are the effective settings.
配置块使用了变量，无法与实际生效的内容核对。下列属性为实际生效的内容。`)}),t(Zn,{changes:e.changes})]})}function Jp({id:e,version:n,current:o}){let s=ee(e,"/diff",{from:o,to:n}),a=T(s);return a.data&&a.of===s?t(j,{action:va(e,n,a.data.changes)}):null}function Bp({id:e,versions:n,deleted:o}){let[s=0]=n,a=we("to")||s,i=we("from")||(n.find(d=>d<a)??a),l=T(ee(e,"/diff",{from:i,to:a})),c=(d,u,p)=>t("select",{name:d,"aria-label":u,value:p,onChange:h=>W(N({from:i,to:a,[d]:h.currentTarget.value})),children:n.map(h=>t("option",{value:h,children:r(`Version {version}
版本 {version}`,{version:String(h)})},h))}),m=t(f,{children:[c("from",r(`From
从`),i),"→",c("to",r(`To
到`),a),[...new Set([i,a])].filter(d=>o||d!==s).map(d=>t(Jp,{id:e,version:d,current:s},d))]});return t(R,{title:r(`Changes
变更`),actions:m,children:n.length===1?t(B,{children:r(`This job has only one version.
目前只有一个版本。`)}):t(M,{of:l,children:d=>t(Mp,{diff:d})})})}function qp({summary:e,rollback_of:n}){return[n&&r(`rollback to version {version}
回滚到版本 {version}`,{version:String(n)}),e].filter(Boolean).join(": ")}var zp=e=>[{title:r(`Version
版本`),width:160,cell:({version:n,deleted_at:o,deleted_by:s})=>t("span",{class:"spaced",children:[t("a",{href:N({to:n,from:null}),children:r(`Version {version}
版本 {version}`,{version:String(n)})}),o&&t("span",{title:Me(s),children:t(P,{state:"deleted"})})]})},{title:r(`Applied
应用时间`),width:he,cell:n=>t(S,{at:n.created_at,job:e})},{title:r(`By
操作者`),cell:({by:n})=>n&&t(Ir,{of:n})},{title:r(`What changed
变更内容`),cell:n=>t(F,{text:qp(n),job:e})},{title:r(`File
文件`),show:"minor",width:170,cell:({version:n,file:o})=>t("a",{href:Le(e,"source",{version:n}),title:o,children:o??r(`Source
源码`)})},{title:r(`Commit
提交`),show:"minor",width:160,cell:({commit:n})=>n&&t(F,{text:Fr(n)})}];function mc({id:e,job:n}){let o=T(ee(e,"/versions"),{on:["job"],job:e});return t(M,{of:o,children:({items:s})=>t(f,{children:[t(pe,{of:o.data}),t(I,{label:r(`Versions
版本`),columns:zp(e),rows:s,keyOf:({version:a})=>String(a),isCurrent:({version:a})=>a===(we("to")||s[0]?.version),empty:""}),t(Bp,{id:e,versions:s.map(({version:a})=>a),deleted:!n})]})})}J(["Backfills","回填"],["Graph","依赖图"],["History","历史"],["Logs","日志"],["Schedule","计划"],["Source","源码"],["Trends","趋势"],["Versions","版本"]);var dc=[{name:"history",title:"History",View:Ll},{name:"trends",title:"Trends",View:ic},{name:"graph",title:"Graph",View:Ul},{name:"logs",title:"Logs",View:yl},{name:"schedule",title:"Schedule",View:Zl},{name:"backfills",title:"Backfills",View:Sl},{name:"versions",title:"Versions",View:mc},{name:"source",title:"Source",View:Kl}];function Wp({id:e,job:n}){let o=l=>l&&t("span",{class:"spaced",children:l.map(c=>t(Xt,{id:`${n.namespace}/${c}`},c))}),s=!n.paused&&!n.shadow&&n.next&&t(f,{children:[t(S,{at:n.next,job:e})," · ",t(Qt,{at:n.next,job:e})]}),a=n.spec?.tasks.flatMap(({name:l,shards:c})=>typeof c?.max_failures=="number"?`${l}: ${c.max_failures}`:[]),i=n.paused&&t(f,{children:[t(S,{at:n.paused_at,job:e})," ",Me(n.pause?.by)]});return t(ae,{rows:[[r(`Schedule
计划`),(n.schedules.length>0||!(n.after??n.triggers))&&t(Aa,{job:{...n,after:[],triggers:[]}})],[r(`Triggers
触发器`),n.triggers?.map(Ra).join(" · ")],[r(`Overlap applies per
重叠策略的分组参数`),n.spec?.overlap_by?.join(", ")],[r(`Limit of failed shards
失败分片上限`),a?.slice(0,10).join(", ")],[r(`Next
下次触发`),s],[n.next_delayed?.trigger==="repeat"?r(`Next repeat
下次循环`):r(`Delayed run
延迟运行`),n.next_delayed&&t("a",{href:nt(n.next_delayed.id),children:t(S,{at:n.next_delayed.not_before,job:e})})],[r(`Paused
暂停于`),i],[r(`Paused until
暂停至`),n.resumes_at&&t(S,{at:n.resumes_at,job:e})],[r(`Pause reason
暂停原因`),n.pause?.reason],[r(`Shadow mode
影子模式`),n.shadow&&r(`Scheduled times are recorded, but no run starts.
只记录计划时间，不启动运行。`)],[r(`Last success
上次成功`),t(S,{at:n.stats?.last_success_at,job:e})],[r(`Version
版本`),n.version],[Vp(n.after_when),o(n.after)],[r(`Time zone
时区`),n.after&&n.schedules.length===0&&(n.spec?.timezone??r(`Inherited from the upstream run
继承自上游运行`))],[r(`Followed by
下游作业`),o(n.followed_by)],...rl(n),[r(`Labels
标签`),n.labels&&t(rt,{of:n.labels,to:l=>_("/ui/jobs",{label:l})})]]})}function Hp({id:e,tab:n}){let o=T(ee(e,"",{lang:fe.value}),{on:["job","run","fire"],job:e}),s=T(o.error?.status===404?ee(e,"/versions"):null).data,a=dc.find(({name:p})=>p===n);if(!a)return t(ua,{});let i=o.data,l=i?[i]:[],{namespace:c,name:m}=Ce(e),d=i&&t(f,{children:[t(j,{primary:!0,action:wa(l),shortcut:"r"}),t(j,{action:i.paused?ha(l):fa(l)}),t(j,{action:ga(l)}),t("a",{class:"button",href:_("/ui/edit",{job:e}),children:[t(se,{name:"edit"}),r(`Edit
编辑`)]}),t(j,{action:ka(l)})]}),u=i?t(lo,{job:i}):s&&t(P,{state:"deleted"});return t(E,{title:`${Y(e)} · ${r(a.title)}`,heading:t(Ie,{id:e}),aside:u,actions:d,zone:G(e),children:[!s&&t(ue,{of:o}),s&&t(k,{tone:"warn",children:[r(`This job has been deleted. Only its history is kept.
此作业已删除，仅保留其历史记录。`)," ",t("a",{href:Le(e,"versions"),children:r(`Restore a version
恢复某个版本`)})]}),i?.description&&t("p",{class:"description",children:i.description}),i&&t(Wp,{id:e,job:i}),i&&t(Xi,{job:i}),i??s?t(f,{children:[t("nav",{class:"tabs","aria-label":r(`Views of the job
作业视图`),children:[dc.map(p=>t("a",{href:Le(e,p.name),"aria-current":p===a?"page":void 0,children:r(p.title)},p.name)),t("a",{class:"away",href:_("/ui/timeline",{ns:c,job:m}),children:r(`Timeline
时间线`)}),t("a",{href:na(e),children:r(`Ledger
台账`)})]}),t(a.View,{id:e,job:i})]}):!o.error&&t(ve,{})]})}function Vp(e){return e==="any"?r(`Runs after any of
上游作业（任一）`):e==="same_day"?r(`Runs for each day after
上游作业（同一天）`):r(`Runs after
上游作业`)}function Up(e){let n=typeof e=="string"&&/^(\s*[=+\-@＝＋－＠]|[\t\r\n])/.test(e)?`'${e}`:String(e??"");return/[",;\t\r\n]/.test(n)?`"${n.replaceAll('"','""')}"`:n}function uc(e){return`\uFEFF${e.map(n=>`${n.map(Up).join()}\r
`).join("")}`}var Gp=1e5,pc=["scheduled_at","until","count","namespace","job","version","outcome","reason","result","started_at","ended_at","run_id","no_work","healed","healed_by","heal_result","undone"],Qp=e=>[...pc.map(n=>({count:1,...e})[n]),(e.failure??e.cause)?.text];async function Xp(e){let{items:n,next_page_token:o,incomplete:s}=await La(_("/v1/fires",e),Gp),a=n.map(Qp),i=document.createElement("a");i.href=URL.createObjectURL(new Blob([uc([[...pc,"cause"],...a])],{type:"text/csv"})),i.download=o?`ledger-newest-${a.length}.csv`:"ledger.csv",i.click(),URL.revokeObjectURL(i.href),o&&We(r(`The file contains the newest {n} rows. Choose a shorter period to export the others.
文件包含最新的 {n} 行。其余请缩短时间范围后导出。`,{n:a.length})),s&&We($a(s))}function fc({filter:e}){let[n,o]=C(!1);return t("button",{onClick:()=>{n||(o(!0),Xp(e).catch(a=>We(H(a).message)).finally(()=>o(!1)))},"aria-disabled":n,children:[t(se,{name:"download"}),n?r(`Loading…
加载中…`):"CSV"]})}var ir=e=>Go(x(e),e.scheduled_at);function Zp({outcome:e,result:n,scheduled_at:o,started_at:s}){return!e&&O(o)>ye()?"committed":n??(e==="ran"&&s?"running":e)}function Kp({fire:e}){let n=e.result==="succeeded"&&e.no_work;return t("span",{class:"spaced",children:[t(to,{state:n?"skipped":Zp(e),reason:n?"no_work":e.reason}),e.count!==void 0&&e.count>1&&t("a",{href:N({open:ir(e)}),children:["×",A(e.count)]}),t(fs,{fire:e})]})}var Yp=()=>[{title:r(`Due
计划时间`),width:Kt(),cell:e=>t("a",{href:N({open:ir(e)}),children:t(S,{at:e.scheduled_at,job:x(e)})})},no(),{title:r(`Outcome
结果`),width:290,cell:e=>t(Kp,{fire:e})},{title:r(`Cause
原因`),least:200,cell:e=>t(vt,{of:e,job:x(e)})},{title:r(`Duration
耗时`),width:90,show:"wide",cell:e=>t(Ve,{run:e})},{title:r(`Run
运行`),width:134,show:"minor",cell:e=>t(te,{id:e.run_id??e.healed_by})}],ef=["succeeded","failed","skipped","cancelled","ran","undecided"],tf=[...ls,"lost"];function nf(){let{job:e,q:n,label:o}=De();return[vn(),e,n&&`*${n}*`,...o].filter(Boolean).join(" ")||r(`All jobs
所有作业`)}function of(){let e={...De(),...Object.fromEntries(["outcome","reason","from","to"].map(a=>[a,g(a)]))},n=ce("/v1/fires",e,{on:["fire","run"]}),o=Ft(n,ir),s=t(f,{children:[t(Lt,{selection:o,actions:Uo(o.rows)}),o.rows.length===0&&t(j,{action:Vo(De(),nf(),G())}),t(fc,{filter:e})]});return t(E,{title:r(`Ledger
台账`),fill:!0,actions:s,children:[t(le,{children:[t(st,{}),t(je,{name:"outcome",label:r(`Outcome
结果`),all:r(`Any outcome
所有结果`),words:ef}),t(je,{name:"reason",label:r(`Reason
原因`),all:r(`Any reason
所有原因`),words:tf}),t(rn,{})]}),t(en,{list:n,label:r(`Ledger
台账`),columns:Yp(),keyOf:ir,selection:o,empty:r(`No due time matches the filter.
没有符合条件的记录。`)}),t(Qo,{})]})}var Ls=["draining","maintenance","standby"],hc=(e,n)=>e.map(({name:o})=>({name:o,requires:{to:"administer"},perform:async s=>D("PUT",bn(o,"/status"),n(s))})),$n=(e,n=1/0)=>({verb:r(`Drain
排空`),icon:"pause",dangerous:!0,body:t(f,{children:[t("p",{children:r(`The node gets no new tasks. Tasks that have not started move to other nodes.
节点不再接收新任务，尚未启动的任务将转移到其他节点。`)}),e.filter(o=>o.status==="ready"&&!o.no_jobs).length>=n&&t(k,{tone:"warn",children:r(`No node would be left to run tasks, so no job could start.
将没有节点可接收任务，任何作业都无法启动。`)}),e.some(o=>o.needed_for_quorum)&&t(k,{tone:"warn",children:r(`If you stop this node now, the cluster loses its quorum and starts no jobs.
如果现在停止此节点，集群将失去法定人数，无法启动任何作业。`)}),t(Q,{name:"deadline",label:r(`Deadline
截止期限`),placeholder:"30m",hint:r(`Tasks that are still running after this time are stopped and restarted on other nodes. Leave empty to let them finish.
届时仍在运行的任务将被终止并在其他节点启动。留空则等待其结束。`)}),t(Te,{name:"force",label:r(`Stop running tasks immediately
立即终止运行中的任务`)}),t(ie,{name:"status",label:r(`Node status
显示状态`),options:Ls.map(o=>[o,L(o)])})]}),targets:hc(e.filter(o=>o.status!=="left"),o=>({status:Ls.find(s=>s===q(o,"status")),deadline:po(o,"deadline","30m"),force:o.has("force")}))}),En=e=>({verb:r(`Return to service
重新启用`),icon:"play",body:t("p",{children:r(`The node gets new tasks again.
节点将重新接收任务。`)}),targets:hc(e.filter(n=>[...Ls,"faulty"].includes(n.set_status)),()=>({status:"ready"}))});J(["manual","手动"]);function Ns({run:e}){return e.delayed_until?t(P,{state:"delayed"}):t(P,{state:e.state==="pending"&&O(e.scheduled_at)>ye()?"committed":Yn(e)})}function rf({run:e}){return t(f,{children:[e.side&&t(f,{children:[t("span",{class:"tag",title:Os(),children:r(`side run
旁路运行`)})," "]}),e.idle?L("no_work"):(!e.side||(e.failure??e.cause??e.reason))&&t(vt,{of:e,job:x(e)})]})}var Os=()=>r(`This is a side run, because it was given other parameters. Its success starts no follower, satisfies no wait, and ends no other failure.
此运行使用了其他参数，因此是旁路运行。它的成功不会启动后续作业，不满足任何等待，也不会结束其他失败。`),lr=()=>[{title:r(`Run
运行`),width:134,show:"minor",cell:e=>t(te,{id:e.id})},no(),{title:r(`State
状态`),width:116,cell:e=>t(Ns,{run:e})},{title:r(`Due
计划时间`),width:Kt(),cell:e=>t("a",{class:"quiet",href:nt(e.id),tabIndex:-1,children:t(S,{at:Zt(e),job:x(e)})})},{title:r(`Duration
耗时`),width:80,show:"minor",cell:e=>t(Ve,{run:e})},{title:r(`Started by
发起者`),width:110,show:"minor",cell:e=>t("span",{title:`${kn(e)}
${r(`Trigger
触发方式`)}: ${L(e.trigger)}`,children:kn(e)})},{title:r(`Nodes
节点`),width:120,show:"wide",cell:e=>t(wt,{names:e.nodes})},{title:r(`Cause
原因`),least:220,cell:e=>t(rf,{run:e})}],sf=()=>lr().filter(({title:e})=>e!==r(`State
状态`)).map(e=>e.title===r(`Cause
原因`)?{...e,least:300}:e),af=["state","trigger","node","from","to","by","failure_group"];function lf(){let e={...De(),...Object.fromEntries(af.map(s=>[s,g(s)]))},n=ce("/v1/runs",e,{on:["run"]}),o=Ft(n,s=>s.id);return t(E,{title:r(`Runs
运行`),fill:!0,actions:t(Lt,{selection:o,actions:[Yt(o.rows),mo(o.rows)]}),children:[t(le,{children:[t(st,{}),t(Pe,{name:"node",label:r(`Node
节点`)}),t(je,{name:"state",label:r(`State
状态`),all:r(`Any state
所有状态`),words:["pending","running","succeeded","failed","cancelled"]}),t(je,{name:"trigger",label:r(`Trigger
触发方式`),all:r(`Any trigger
所有触发方式`),words:["schedule","manual","after","notify","boot","path","call","job","delayed","repeat","heal","backfill"]}),t(rn,{}),t(Pe,{name:"by",label:r(`Period applies to
时段依据`),text:g("by")==="ended"?r(`End of the run
运行结束时间`):void 0}),t(Pe,{name:"failure_group",label:r(`Cause
原因`),text:g("failure_group")==="any"?r(`Failures
失败`):r(`One group of failures
一组失败`)})]}),t(en,{list:n,label:r(`Runs
运行`),columns:g("state")==="failed"||g("failure_group")?sf():lr(),keyOf:s=>s.id,selection:o,empty:r(`No run matches the filter.
没有符合条件的运行。`)})]})}var cf=e=>[2,10,50].filter(n=>e>=n).length;function gc(){let e=T("/v1/nodes/rtt",{on:["node"],every:1e4});return t(R,{title:r(`Round trips, in milliseconds
往返时延（毫秒）`),children:t(M,{of:e,children:({nodes:n,rtt_ms:o,regions:s})=>t("div",{class:"round-trips",tabIndex:0,role:"group","aria-label":r(`Round trips, in milliseconds
往返时延（毫秒）`),children:[t("table",{children:[t("thead",{children:t("tr",{children:[t("td",{}),n.map(a=>t("th",{scope:"col",children:a},a))]})}),t("tbody",{children:n.map((a,i)=>t("tr",{children:[t("th",{scope:"row",children:a}),o[i]?.map((l,c)=>t("td",{class:"ticking","data-shade":l===null||i===c?void 0:cf(l),children:i===c?"":l?.toFixed(l<10?1:0)??"?"},c))]},a))})]}),t("p",{class:"spaced",children:s.map(({regions:a,rtt_ms:i})=>t("span",{class:"tag ticking",children:[a.join(" ↔ ")," ",i.toFixed(1)]},a.join()))})]})})})}var bc=["region","label","version"],wc=e=>({region:r(`Region
区域`),label:r(`Label
标签`),version:r(`Version
版本`)})[e];function mf({by:e,name:n}){return n?e==="version"?t("span",{title:n,children:n}):t("a",{class:"name",href:Nt({region:null,label:null,[e]:n}),title:n,children:n}):t(ke,{})}function yc({by:e,name:n,states:o,n:s}){if(s===0)return t(f,{children:"0"});let a=t(P,{state:o.at(-1)??"",children:A(s)});return e==="version"||!n?a:t("a",{href:Nt({q:null,region:null,label:null,[e]:n,state:o.join()}),children:a})}var df=e=>[{title:wc(e),cell:({name:n})=>t(mf,{by:e,name:n})},{title:r(`Ready
就绪`),width:130,cell:({ready:n,nodes:o})=>`${A(n)} / ${A(o)}`},{title:r(`Unreachable
失联`),width:120,cell:({name:n,unreachable:o})=>t(yc,{by:e,name:n,states:["suspect","down"],n:o})},{title:r(`Faulty
故障`),width:100,show:"minor",cell:({name:n,faulty:o})=>t(yc,{by:e,name:n,states:["faulty"],n:o})},{title:r(`Out of service
已停用`),width:110,show:"minor",cell:n=>A(n.out_of_use)},{title:r(`Running
运行中`),width:90,show:"minor",cell:({running:n})=>A(n)},{title:r(`Load
负载`),width:240,cell:({load:n,capacity:o})=>t(qe,{used:n,limit:o})}];function vc({summary:e}){let n=bc.find(i=>i===g("by"))??"region",o=r(`Workers: {ready} of {n} ready
工作节点：共 {n} 个，{ready} 个就绪`,{ready:e.workers.ready,n:e.workers.nodes}),s=bc.map(i=>[i,wc(i)]),a=e[`${n}s`];return t(R,{title:o,class:"worker-totals",actions:t(Je,{label:r(`Group by
分组方式`),value:n,options:s,onChange:i=>Se({by:i})}),children:[t(I,{label:o,columns:df(n),rows:a,keyOf:({name:i})=>i,empty:r(`None yet.
暂无。`)}),e.truncated&&a.length>=100&&t(k,{tone:"info",children:r(`Only the 100 largest groups are shown.
仅显示最大的 100 个分组。`)})]})}J(["leader","主节点"],["worker","工作节点"]);var mr={on:["node","leader"],every:1e3},dr=(e={})=>T(_("/v1/nodes/summary",e),{on:["node"],every:3e3}),ur=e=>e&&e.servers.ready_for_jobs+e.workers.ready_for_jobs,cr=e=>e.worker?r(`worker
工作节点`):e.leader?r(`leader
主节点`):e.voter?r(`voter
投票者`):r(`non-voter
无投票权`),$s=({region:e,zone:n})=>[e,n].filter(Boolean).join(" / ");function Es({node:e}){if(!e.lease_until)return t(ke,{});let n=O(e.lease_until)-ye();return n>0?t("span",{class:"ticking",children:V(n)}):t(P,{state:"down",children:r(`expired
已过期`)})}function Fs({node:e}){let n=_e(e.clock_offset??"");return Number.isNaN(n)?t(ke,{}):t("span",{class:"ticking",children:(n<=-.5?"−":"+")+V(n)})}var js=({node:e})=>e.no_jobs?t(f,{children:r(`no jobs
不运行作业`)}):t(qe,{used:e.load,limit:e.capacity});function kc({total:e=0,available:n=0}){return e?t(qe,{used:e-n,limit:e,text:`${Math.round((1-n/e)*100)}%`}):t(ke,{})}function Ds({node:{name:e,fault:n,set_status:o,measured:s}}){return!n||o!=="faulty"&&!s?.probe?.error?null:t(k,{tone:"bad",children:r(`Tasks fail to start on node {node}: {why}
节点 {node} 无法启动任务：{why}`,{node:e,why:n.reason})})}var xc=()=>[{title:r(`Node
节点`),cell:({name:e})=>t("a",{class:"name",href:yn(e),title:e,children:e})},{title:r(`Status
状态`),width:130,cell:e=>t(P,{state:e.status})},{title:r(`Role
角色`),width:84,cell:e=>e.leader?t("strong",{children:cr(e)}):cr(e)},{title:r(`Load
负载`),width:180,cell:e=>t(js,{node:e})},{title:r(`Running
运行中`),width:80,show:"minor",cell:e=>A(e.running)},{title:r(`Memory
内存`),width:150,show:"wide",cell:({measured:e})=>t(kc,{total:e?.memory_total,available:e?.memory_available})},{title:r(`Disk
磁盘`),width:150,show:"wide",cell:({measured:e})=>t(kc,{total:e?.disk_total,available:e?.disk_available})},{title:r(`Lease
租约`),width:116,show:"minor",cell:e=>t(Es,{node:e})},{title:r(`Clock
时钟偏差`),width:90,show:"wide",cell:e=>t(Fs,{node:e})},{title:r(`Region
区域`),show:"minor",cell:e=>$s(e)||t(ke,{})},{title:r(`Version
版本`),show:"minor",cell:({version:e})=>t("span",{title:e,children:e})}],uf=100,pf=["ready","suspect,down","faulty","draining","maintenance","standby","left"];function ff({summary:e}){let{q:n,label:o}=De(),s={q:n,label:o,region:g("region").trim(),state:g("state")},a=dr(s).data?.workers,i=_("/v1/nodes",{role:"worker",...s,page_token:g("page"),per_page:uf}),l=T(i,mr),c=Ft(l,({name:u})=>u),m=l.data?.next_page_token,d=l.data?.items.length??0;return t(R,{title:r(`Workers
工作节点`),class:"workers",actions:t(Lt,{selection:c,actions:[$n(c.rows,ur(e)),En(c.rows)]}),children:[t(le,{children:[t(pt,{name:"q",label:r(`Filter by name
按名称筛选`),main:!0}),t(pt,{name:"region",label:r(`Region
区域`)}),t(pt,{name:"label",label:r(`Label: key=value
标签：键=值`)}),t(je,{name:"state",label:r(`Status
状态`),all:r(`Any state
所有状态`),words:pf})]}),t(ue,{of:l}),t(I,{label:r(`Workers
工作节点`),columns:xc().filter(({title:u})=>u!==r(`Role
角色`)),rows:l.data?.items??(l.error&&[]),outdated:l.of!==i,keyOf:({name:u})=>u,selection:c,empty:r(`No worker matches.
没有符合条件的工作节点。`)},i),t("div",{class:"pager",children:[d>0&&a&&t("span",{children:r(`Showing {shown} of {n} worker|Showing {shown} of {n} workers
显示 {shown} 个，共 {n} 个工作节点`,{shown:d,n:a.nodes+a.left})}),m&&t("a",{href:N({page:m}),children:r(`Next page
下一页`)}),g("page")&&t("a",{href:N({page:null}),children:r(`First page
第一页`)})]})]})}function hf(){let e=T("/v1/nodes?role=server&per_page=1000",mr),n=dr().data,o=Ft(e,({name:s})=>s);return t(E,{title:r(`Nodes
节点`),actions:t(Lt,{selection:o,actions:[$n(o.rows,ur(n)),En(o.rows)]}),children:[t(ue,{of:e}),e.data?.items.map(s=>t(Ds,{node:s},s.id)),t(I,{label:r(`Nodes
节点`),columns:xc(),rows:e.data?.items??(e.error&&[]),keyOf:({name:s})=>s,selection:o,empty:""}),n&&n.workers.nodes+n.workers.left>0&&t(f,{children:[t(vc,{summary:n}),t(ff,{summary:n})]}),t(gc,{})]})}function gf({error:{kind:e,namespace:n,job:o,text:s,fix:a,since:i,more:l}}){return t(k,{tone:"warn",children:[t("div",{class:"spaced",children:[t("strong",{children:L(e)}),t(S,{at:i}),n&&o&&t(He,{id:x({namespace:n,job:o})})]}),t("div",{children:at(s)}),t("div",{children:r(`Suggested fix: {fix}
建议的处理方法：{fix}`,{fix:a})}),l&&t("div",{children:r(`Further errors of this kind: {more}
另有 {more} 个同类错误`,{more:l})})]})}function Tc({total:e,available:n}){return t(qe,{used:e-n,limit:e,text:`${Cn(e-n)} / ${Cn(e)}`})}var Is=(e=[])=>e.length>0&&e.map(n=>t("div",{children:n},n)),Cc=({job:e,task:n,node:o,error:s})=>`${e}/${n} · ${s??o}`;function bf({node:{name:e,fault:n,measured:o,quarantined:s}}){let a=T(s?bn(e,"/details"):null,{on:["node","run"]}).data,i=o?.probe;return!n&&!s?null:t("div",{class:"card padded",children:t(ae,{rows:[[r(`Failed starts
失败的启动`),Is([...new Set(n?.failed.map(Cc))])],[r(`Successful starts on other nodes
其他节点上成功的启动`),Is([...new Set(n?.worked?.map(Cc))])],[r(`Latest probe
最近一次探测`),n&&i?.fault===n.index&&(i.error??L("succeeded"))],[r(`Quarantined tasks
已隔离的任务`),Is(a?.quarantined.map(({job:l,task:c,reason:m})=>`${l}/${c} · ${m}`))]]})})}function yf({node:e}){let n=e.measured,o=e.status_set_at&&t(f,{children:[L(e.set_status)," · ",t(S,{at:e.status_set_at})," ",Me(e.status_set_by)]});return t(f,{children:[t("div",{class:"card padded",children:t(ae,{rows:[[r(`Load
负载`),t(js,{node:e})],[r(`Processors
处理器`),n&&t(qe,{used:n.average,limit:n.cores,text:`${n.average.toFixed(2)} / ${n.cores}`})],[r(`Memory
内存`),n&&t(Tc,{total:n.memory_total,available:n.memory_available})],[r(`Disk
磁盘`),n&&t(Tc,{total:n.disk_total,available:n.disk_available})]]})}),t(ae,{rows:[[r(`Role
角色`),cr(e)],[r(`Status
状态`),o],[r(`Deadline
截止期限`),e.evict_at&&t(S,{at:e.evict_at})],[r(`Last contact
最近联系`),t(Qt,{at:e.last_contact})],[r(`Lease
租约`),t(Es,{node:e})],[r(`Clock
时钟偏差`),t(Fs,{node:e})],[r(`Log index
日志索引`),!e.worker&&e.applied_index&&t("span",{class:"ticking",children:A(e.applied_index)})],[r(`Address
地址`),e.http],[r(`Join token
加入令牌`),e.enrollment?.token],[r(`Namespaces
命名空间`),e.enrollment?.namespaces.join(", ")],[r(`Region
区域`),$s(e)],[r(`Version
版本`),[e.version,e.os,e.arch].filter(Boolean).join(" · ")],[r(`Joined
加入时间`),t(S,{at:e.joined_at})],[r(`Last crash
最近一次崩溃`),e.crashes&&t(S,{at:e.crashes.at(-1)})],[r(`Certificate expiry
证书到期时间`),n?.findings?.expiries?.map(({subject:s,until:a})=>t("div",{children:[t(S,{at:a})," ",t("small",{children:s})]},s))],[r(`Labels
标签`),e.labels&&t(rt,{of:e.labels})]]}),n?.disk_nearly_full&&t(k,{tone:"warn",children:n.output_cut?r(`The disk is full: output of jobs is not stored.
磁盘已满，作业输出不再保存。`):r(`The disk is nearly full.
磁盘即将写满。`)}),n?.backup_error&&t(k,{tone:"warn",children:r(`The node's last backup failed: {why}
最近一次备份失败：{why}`,{why:n.backup_error})}),n?.findings?.errors?.map((s,a)=>t(gf,{error:s},a))]})}function wf({node:e}){let n=T(_("/v1/runs",{namespace:"*",node:e,per_page:50}),{on:["run"]});return t(R,{title:r(`Latest runs
最近的运行`),actions:t("a",{href:_("/ui/runs",{node:e}),children:r(`All
全部`)}),children:[t(pe,{of:n.data}),t(M,{of:n,children:({items:o,incomplete:s})=>t(I,{label:r(`Latest runs
最近的运行`),columns:lr(),rows:o,keyOf:({id:a})=>a,empty:s?r(`None of the stored records match.
已保存的记录中没有匹配项。`):r(`None yet.
暂无。`)})})]})}function vf({name:e}){let n=T(bn(e,"/details"),mr),o=dr().data,s=n.data?.node,a=n.error?.status===404?{data:{}}:n,i=s?[s]:[],l=t(f,{children:[t(j,{primary:!0,action:En(i)}),t(j,{action:$n(i,ur(o))})]});return t(E,{title:s?.name??e,aside:s&&t(f,{children:[t(P,{state:s.status}),t(Oa,{silence:s.silence})]}),actions:l,children:t(M,{of:a,children:()=>s?t(f,{children:[t(Ds,{node:s}),t(bf,{node:s}),t(yf,{node:s}),t(Ha,{node:s.name}),t(wf,{node:s.name})]}):t(k,{tone:"bad",children:r(`There is no node {node}.
节点 {node} 不存在。`,{node:e})})})})}function Sc(e,n){let o=e.toSorted((c,m)=>c.from-m.from),s=o[0]?.from??0,a=[],i=s;for(let{from:c,to:m}of o)c>i&&a.push({from:i,to:c}),i=Math.max(i,m);let l=a.sort((c,m)=>m.to-m.from-(c.to-c.from)).slice(0,n);return c=>l.reduce((m,{from:d,to:u})=>m-Math.max(Math.min(c,u)-d,0),c-s)}var kf=250,_c=500;function Pc({attempt:{run:e,task:n,shard:o,attempt:s},text:a,running:i,zone:l,onChoose:c}){let[m,d]=C();if(K(()=>{let b=new AbortController,y=setTimeout(()=>{Io({run:e,task:n,shard:o,attempt:s},{grep:Pn(a),ignore_case:!0},_c,b.signal).then(v=>b.signal.aborted||d({text:a,found:v}),v=>b.signal.aborted||d({text:a,error:H(v).message}))},kf);return()=>{clearTimeout(y),b.abort()}},[e,n,o,s,a,i]),m?.text!==a)return t(ve,{});if(!m.found)return t(k,{tone:"bad",children:m.error});let{lines:u,limited:p}=m.found,h=new RegExp(Pn(a),"iu");return t("div",{class:"matches",children:[t("small",{role:"status",children:p?r(`The first {count} matching lines
前 {count} 个匹配的行`,{count:_c}):r(`Matching lines: {count}
匹配的行数：{count}`,{count:u.length})}),u.map(b=>t("button",{class:b.stream,onClick:()=>c(b),children:[t("span",{class:"stamp",children:b.time&&Ne(Date.parse(b.time),l).slice(11,19)}),t(Mo,{line:b.text,pattern:h})]},`${b.stream} ${b.offset}`))]})}var xf=400;function Tf({buffer:e},{loaded:n,complete:o},s){let{behind:a}=e.extent;return s.leap??!n?s.leap??"end":s.nearTop&&e.endsFirst.above?"older":(s.following||s.nearBottom)&&(a>0||!o)?"newer":void 0}function Rc(e,n,o){let[s,a]=C({reads:0,loaded:!1,complete:!1}),i=z(!1),l=Tf(e,s,n),{running:c,following:m}=n;return K(()=>{if(!l||i.current)return;let d=async()=>{i.current=!0;let h={loaded:!0,error:void 0,...l!=="older"&&{complete:!c}};try{typeof l=="object"?await e.toLine(l):l==="newer"?await e.newer(m):await e[{start:"toStart",end:"toEnd",older:"older"}[l]](),l!=="older"&&l!=="newer"&&o()}catch(b){h={error:H(b).message}}i.current=!1,a(b=>({...b,...h,reads:b.reads+1}))},u=l==="newer"&&c&&(m||e.buffer.extent.behind===0),p=setTimeout(()=>{d()},s.error?Ut:u?xf:0);return()=>clearTimeout(p)},[e,l,c,m,s,o]),s}var Cf=/\x1b\[[0-9;?]*[A-Za-z]|[^]/gu,Sf=/^[ -~]*$/;function _f(e,n,o){for(let s=0;s<e.text.length;s+=n)o.push({...e,start:s,text:e.text.slice(s,s+n)})}function Pf(e,n,o,s){let a={start:0,colors:"",width:0},i="",l=c=>s.push({...e,start:a.start,text:a.colors+e.text.slice(a.start,c)});for(let{0:c,index:m}of e.text.matchAll(Cf)){if(c.startsWith("\x1B[")){c.endsWith("m")&&(i=c==="\x1B[0m"?"":i+c);continue}let d=c>=" "&&c<="~"?1:o(c);a.width>0&&a.width+d>n&&(l(m),a={start:m,colors:i,width:0}),a.width+=d}l(e.text.length)}function Ac(e,n,o){let s=[];for(let a of e)Sf.test(a.text)?a.text.length>n?_f(a,n,s):s.push(a):Pf(a,n,o,s);return s}J(["off","已关闭"]);var Fn=ta("wrap",["on","off"],"off"),Rf=103,Af=10,Lf=8.5;function Nf(e){let n=document.createElement("canvas").getContext("2d");if(!n)return;let{fontSize:o,fontFamily:s}=getComputedStyle(e);n.font=`${o} ${s}`;let a=n.measureText("0").width,i=new Map([["	",Lf]]);return{column:a,widthOf:c=>{let m=i.get(c)??n.measureText(Fo(c)).width/a;return i.set(c,m),m}}}function Lc(e,n){let{width:o}=so(e),s=Fn.value==="on"&&o>0?e.current:null,a=de(()=>s&&Nf(s),[s]),i=a?Math.max(Math.floor((o-Rf)/a.column),Af):0;return de(()=>a?Ac(n,i,a.widthOf):n,[n,i,a])}J(["off","已关闭"]);var Jt=18,Ms=100;function Of({row:e,next:n,zone:o,chosen:s}){let{stream:a,piece:i,start:l,time:c,text:m}=e;return t(f,{children:[t("div",{class:a,"aria-current":s||void 0,children:[t("span",{class:"stamp",children:c>0&&i===0&&!l&&Ne(c,o).slice(11,19)}),t("bdi",{children:t(Ct,{text:m})})]}),Fn.value==="on"&&!n?.start&&t("br",{})]})}function Nc({attempt:e,job:n,running:o,title:s,actions:a,line:i="",children:l}){let[c]=C(()=>new Do(e)),[m,d]=C(()=>dl(i)),[u,p]=C(!m),[h,b]=C(m),[y,v]=C(""),w=z(null),$=z({rows:[],unwrapped:[],scrolled:0}),[ne]=C(()=>()=>{$.current.rows=[],b(void 0)}),{rows:re,extent:ge}=c.buffer,U=Lc(w,re),Qe=de(()=>m&&!h?pl(U,m,y):-1,[U,m,h,y]),{top:_t,bottom:Xe,first:Pt,last:Rt}=ao(w,U.length,Jt),mt=u?U.length<Ms:_t<Ms,tt=Rc(c,{running:o,following:u,nearTop:mt,nearBottom:Xe>U.length-Ms,leap:h},ne);!u&&U!==$.current.rows&&($.current.scrolled=w.current?.scrollTop??0),me(()=>{let[Z,Ze]=[w.current,$.current];if(!Z||Ze.rows===U&&!u)return;let Kc=Ze.unwrapped===re?0:Math.min(2,Ze.rows.length-1),Qs=Math.max(Math.floor(Ze.scrolled/Jt),Kc),Xs=Ze.rows[Qs],Zs=Xs?ul(U,Xs):-1,Yc=Math.max(Qe-3,0)*Jt;Z.scrollTop=u?Z.scrollHeight:Zs<0?Yc:Ze.scrolled+(Zs-Qs)*Jt,$.current={rows:U,unwrapped:re,scrolled:Z.scrollTop},Z.dispatchEvent(new Event("scroll"))},[U,re,u,Qe]);let wr=({currentTarget:Z})=>{let Ze=Z.scrollHeight-Z.scrollTop-Z.clientHeight<Jt/2;!Ze&&Z.scrollTop<$.current.scrolled&&p(!1),Ze&&Z.scrollTop>$.current.scrolled&&ge.behind===0&&p(!0),$.current.scrolled=Z.scrollTop},oe=Z=>{p(Z==="end"),d(typeof Z=="object"?Z:void 0),b(Z)},$e=G(n),Ee=Fn.value==="on",Bt=`${e.task}/${e.shard} #${e.attempt}`,Zc=ge.before===0&&c.buffer.ranges.some(Z=>Z.first>0);return t("section",{class:"card log","aria-label":r(`Log of {attempt}
{attempt} 的日志`,{attempt:Bt}),children:[t("div",{class:"card-head",children:[t("h2",{children:s}),t("div",{class:"actions",children:[t("small",{children:Cn(ge.size)}),t("input",{type:"search","aria-label":r(`Search the output
搜索输出`),placeholder:r(`Search the output
搜索输出`),maxLength:200,spellcheck:!1,autocomplete:"off",value:y,onInput:Z=>v(Z.currentTarget.value)}),t("button",{"aria-pressed":Ee,title:r(`Wrap long lines
长行自动换行`),onClick:()=>Fn.value=Ee?"off":"on",children:r(`Wrap
换行`)}),t("button",{onClick:()=>oe("start"),children:r(`Start
开头`)}),t("button",{"aria-pressed":u,onClick:()=>oe("end"),children:o?r(`Follow
跟随`):r(`End
末尾`)}),t("a",{class:"button icon-button",href:Ks(_n(e)),download:`${e.run}-${e.task}-${e.shard}-${e.attempt}.log`,"aria-label":r(`Download
下载`),title:r(`Download
下载`),children:t(se,{name:"download"})}),a]})]}),l,tt.error&&t(k,{tone:"bad",children:tt.error}),c.missing&&t(k,{tone:"warn",children:r(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:c.missing})}),Zc&&_t===0&&t(k,{tone:"info",children:r(`The beginning was dropped: the task printed more than its output_limit.
输出超过 output_limit，开头部分已丢弃。`)}),y&&t("a",{class:"search-all",href:Le(n,"logs",{grep:Pn(y),ignore_case:!0}),children:r(`Search all runs of this job
搜索此作业的所有运行`)}),y&&t(Pc,{attempt:e,text:y,running:o,zone:$e,onChoose:oe}),t("div",{class:Ee?"lines wrapped":"lines",ref:w,tabIndex:0,role:"group","aria-label":Bt,onScroll:wr,children:[t("div",{style:{height:`${U.length*Jt}px`,paddingTop:`${Pt*Jt}px`},children:U.slice(Pt,Rt).map((Z,Ze)=>t(Of,{row:Z,next:U[Pt+Ze+1],zone:$e,chosen:Jo(Z,U[Qe])},`${Z.stream} ${Z.offset} ${Z.piece} ${Z.start??0}`))}),!tt.loaded&&!tt.error&&t(ve,{}),tt.loaded&&U.length===0&&t(B,{children:o?r(`There is no output yet. The program may be buffering it.
尚无输出。程序可能会缓冲输出，直到积累更多内容或结束。`):r(`There is no output.
没有输出。`)})]})]})}var $f=3,gn=e=>e.map((n,o)=>t("code",{children:n},o)),Oc=e=>e&&gn(Object.entries(e).map(([n,o])=>`${n}=${o}`));function $c({list:{first:e=[],total:n,dropped:o}}){if(o)return t("span",{class:"muted",children:r(`No longer kept
已不再保留`)});let s=r(`{n} item|{n} items
{n} 个条目`,{n});return n<=$f?t(f,{children:n===0?s:gn(e)}):t("details",{children:[t("summary",{children:s}),gn(e),n>e.length&&r(`and {n} more
另有 {n} 项`,{n:n-e.length})]})}function Ec({run:e,one:{task:n,shard:o}}){let s=T(xe(e.id,`/tasks/${encodeURIComponent(n.name)}/values`,{shard:o?.shard})),{shard_items:a,shard_range:i,call_params:l,output:c,items:m}=s.data??{},d=o?.name===i||a?.total===1&&o?.name===a.first?.[0];return t("div",{class:"values",tabIndex:0,role:"group","aria-label":r(`Parameters and output
参数和输出`),children:[t(ue,{of:s}),t(ae,{rows:[[r(`Shard number
分片编号`),o?.name&&String(o.shard)],[r(`Shard name
分片名称`),o?.name&&!d&&gn([o.name])],[r(`Items of the shard
分片的条目`),a&&t($c,{list:a})],[r(`Range of the shard
分片的范围`),i&&gn([i])],[r(`Parameters of the run
运行的参数`),Oc(e.params)],[r(`Parameters of the called run
被调用运行的参数`),Oc(l)],[r(`Output
输出`),c?gn([c]):n.unread],[r(`Items in the output
输出中的条目`),m&&t($c,{list:m})]]})]})}var Js=4,pr=()=>document.querySelector(".logs")?.scrollIntoView({block:"nearest"});function Fc(e){let n=Ht("task").slice(0,Js).flatMap((o,s)=>fl(e,o,Ht("shard")[s],Ht("attempt")[s])??[]);return n.length>0?[...new Set(n)]:[as(e)??[]].flat()}function fr(e){let n=e.length>1?e.filter(o=>o.attempt):e;return N({task:n.map(({task:o})=>o.name),shard:n.flatMap(({shard:o})=>o?String(o.shard):[]),attempt:n.flatMap(({attempt:o})=>o?String(o.number):[]),line:null})}function Ef({run:e,one:n,others:o}){let{task:s,shard:a,attempt:i,name:l,state:c}=n,m=t(f,{children:[t(cn,{name:l,number:i?.number}),t(P,{state:c})]}),d=o.length>0&&t("a",{class:"button icon-button",href:fr(o),"aria-label":r(`Close
关闭`),title:r(`Close
关闭`),children:t(se,{name:"cross"})}),u=a?.child_run_id??s.child_run_id,p=t(Ec,{run:e,one:n},`${s.state} ${u??""}`);if(!a||!i||!St(n))return t(R,{title:m,actions:d,children:[p,t(B,{children:[t("p",{children:s.wait_driver?r(`This task starts no process, so it has no log.
此任务不启动进程，因此没有日志。`):r(`The task has not started, so there is no log.
尚未启动，因此没有日志。`)}),u&&t("p",{children:[r(`Called run
被调用的运行`)," ",t(te,{id:u})]}),n.why&&t(F,{cause:n.cause,text:n.why,job:x(e)})]})]});let h={run:e.id,task:s.name,shard:a.shard,attempt:i.number},b=o.length===0?g("line"):"";return t(Nc,{attempt:h,job:x(e),running:!i.outcome,title:m,actions:d,line:b,children:p},b)}function Ff({one:{name:e,attempt:n}}){return n?.call?.executor?t(ae,{rows:[[r(`Task
任务`),`${e} #${n.number}`],[r(`Executor
执行器`),n.call.executor],[r(`Log ID
日志 ID`),t("code",{children:n.call.log_id})]]}):null}function jc({run:e,shown:n}){let o=g("line");return K(()=>{o&&pr()},[o]),t(f,{children:[n.map(s=>t(Ff,{one:s},s.key)),t("div",{class:"logs",children:n.map(s=>t(Ef,{run:e,one:s,others:n.filter(a=>a!==s)},s.key))})]})}function Dc({progress:{percent:e,message:n}}){let o=Math.floor(e);return t("span",{title:n,children:[t("span",{class:"meter",role:"progressbar","aria-label":r(`Reported progress
任务报告的进度`),"aria-valuenow":o,children:t("span",{class:"track",style:{width:"40px",marginBottom:"1px"},children:t("span",{class:"busy",style:{width:`${e}%`}})})})," ",o,"% ",n]})}function jf({one:{attempt:e,state:n},axis:o}){if(!e?.started_at)return null;let s=l=>Math.min(Math.max(o.offsetOf(l)/o.length,0),1)*100,[a,i]=[s(O(e.started_at)),s(O(e.ended_at)||1/0)];return t("div",{class:"gantt",children:t("span",{class:Oe(n).tone,style:{left:`${a}%`,width:`${i-a}%`}})})}function Df({attempt:e}){if(!e?.started_at)return[];let n=O(e.started_at);return[{from:n,to:O(e.ended_at)||(e.outcome?n:1/0)}]}function If({task:e,why:n}){let o=e.state==="waiting"?e.depends_on:void 0;return n||(o?.length?r(`after {job}
在 {job} 之后`,{job:o.slice(0,5).join(", ")+(o.length>5?", …":"")}):"")}var Mf=24,Bs=100;function Jf(e,n,o){let s=c=>[...new Set(c.flatMap(({attempt:m})=>m?.node||[]))],a=de(()=>s(e),[e]),i=a.length>Bs?s(e.slice(n,o+1)).slice(0,Bs):a,l=T(i.length>0?_("/v1/nodes",{id:[...i].sort().join()}):null,{on:["node"]});return new Map(l.data?.items.map(({id:c,name:m})=>[c,m]))}function hr(e,n,o){let s=o&&t(Na,{href:N({sort:n}),children:e});return{title:e,head:s,sorted:o!==n?void 0:n==="duration"?"descending":"ascending"}}function Ic({run:e,tries:n,rows:o,order:s,shown:a}){let[[i,l],c]=C([0,Bs]),m=Dn((w,$)=>c([w,$]),[]),d=Jf(o,i,l),u=de(()=>n.flatMap(Df),[n]),p=de(()=>Sc(u,e.retries??0),[u,e.retries]),h={offsetOf:p,length:Math.max(p(O(e.ended_at)||zn.value),1)},b=u.length>0&&t("span",{class:"gantt-axis",children:[t("span",{children:"0"}),t("span",{children:V(h.length)})]}),y=de(()=>n.some(({attempt:w})=>w?.call),[n]),v=[{...hr(r(`Task
任务`),"shard",s),least:200,text:({name:w,attempt:$})=>ss(w,$?.number),cell:w=>t("a",{href:fr([w]),onClick:pr,"aria-current":a.includes(w)||void 0,children:t(cn,{name:w.name,number:w.attempt?.number})})},{...hr(r(`State
状态`),"state",s),width:164,cell:({state:w})=>t(P,{state:w})},{...hr(y?r(`Executor or node
执行器或节点`):r(`Node
节点`),"node",s),width:y?190:100,show:"minor",cell:({attempt:w})=>w?.call?.executor?t("a",{href:_("/ui/executors",{ns:e.namespace,app:w.call.app}),title:w.call.executor,children:w.call.executor.replace(/^http:\/\/|\/$/g,"")}):t(wt,{names:[d.get(w?.node??"")]})},{title:r(`Timeline
时间线`),show:"minor",head:b||void 0,cell:w=>t(jf,{one:w,axis:h})},{...hr(r(`Duration
耗时`),"duration",s),width:96,show:"minor",cell:({attempt:w})=>w?.outcome&&!w.ended_at?t(ke,{}):t(Ve,{run:w})},{title:r(`Details
详情`),least:240,cell:w=>{let $=w.attempt===w.shard?.attempt&&!w.shard?.waiting&&w.shard?.progress;if($)return t(Dc,{progress:$});let ne=w.attempt===w.shard?.attempt&&(w.shard?.child_run_id??w.task.child_run_id),re=If(w);return t(f,{children:[ne&&t(te,{id:ne})," ",(re||!ne)&&t(F,{cause:w.cause,text:re,job:x(e)})]})}},{title:r(`Show this log beside the others
并排显示此日志`),head:t(io,{children:r(`Show this log beside the others
并排显示此日志`)}),width:48,cell:w=>St(w)&&!a.includes(w)&&t("a",{class:"button icon-button plain pin",onClick:pr,href:fr([...a.slice(0,Js-1),w]),"aria-label":r(`Show this log beside the others
并排显示此日志`),title:r(`Show this log beside the others
并排显示此日志`),children:t(se,{name:"split"})})}];return t(I,{label:r(`Attempts
尝试`),tall:n.length<=Mf,columns:v,rows:o,onRange:m,keyOf:({key:w})=>w,isCurrent:w=>a.includes(w),empty:r(`No task or shard matches the filter.
没有符合条件的任务或分片。`)})}var qs=["state","shard","duration","start","node"],Bf=10,gr=({task:e})=>e.shards>1,br=e=>e.length>Bf||e.some(gr);function qf(e){let n=new Map(e.flatMap(({shard:o})=>o?.node_name?[[o.attempt.node,o.node_name]]:[]));return({attempt:o})=>o?.call?.executor??n.get(o?.node??"")??""}var zf=new Intl.Collator("en",{numeric:!0});function Wf(e,n,o){let s=ye(),a=n==="node"?[...new Set(e.map(o))].sort(zf.compare):[],i=new Map(a.map((m,d)=>[m,m?d:a.length])),l={shard:()=>0,state:({result:m})=>gt(m),duration:({attempt:m})=>m&&(m.ended_at||!m.outcome)?-oo(m,s):0,start:({attempt:m})=>O(m?.started_at)||Number.MAX_SAFE_INTEGER,node:m=>i.get(o(m))??0}[n];return e.map(m=>({one:m,rank:l(m)})).sort((m,d)=>m.rank-d.rank).map(({one:m})=>m)}function Mc(e,{state:n,task:o,words:s,order:a}){let i=tr(s),l=qf(e),c=d=>`${d.name} ${d.shard&&gr(d)?d.shard.shard:""} ${l(d)}`,m=e.filter(d=>!o||d.task.name===o).filter(d=>!n||d.counts&&d.result===n).filter(d=>i.length===0||Ln(c(d),i));return Wf(m,a,l)}function yr(e){let n=new Map;for(let{result:s}of e.filter(a=>a.counts))n.set(s,(n.get(s)??0)+1);let o=s=>s==="succeeded"?-1:gt(s);return[...n].sort(([s],[a])=>o(s)-o(a))}J(["By node","按节点"],["By start time","按开始时间"],["By task and shard","按任务和分片"],["Failures first","失败优先"],["Longest first","耗时最长优先"]);var Hf={state:"Failures first",shard:"By task and shard",duration:"Longest first",start:"By start time",node:"By node"};function Vf({tries:e,order:n,rows:o}){return t(le,{children:[t(pt,{name:"q",label:r(`Task, shard or node
任务、分片或节点`),main:!0}),t(je,{name:"state",label:r(`State
状态`),all:r(`Any state
所有状态`),words:yr(e).map(([s])=>s)}),t("select",{name:"sort","aria-label":r(`Order
排序`),value:n,onChange:s=>W(N({sort:s.currentTarget.value})),children:qs.map(s=>t("option",{value:s,children:r(Hf[s])},s))}),t(Pe,{name:"of",label:r(`Task
任务`)}),t("small",{role:"status",children:o<e.length&&r(`Rows: {rows} of {all}
{rows} / {all} 行`,{rows:o,all:e.length})})]})}function Jc({run:e,tries:n,shown:o}){let s=br(n),[a,i,l]=[g("state"),g("of"),g("q")],c=qs.find(h=>h===g("sort"))??(s?"state":"shard"),m=de(()=>Mc(n,{state:a,task:i,words:l,order:c}),[n,a,i,l,c]),d=z(null),u=JSON.stringify([a,i,l,c]),p=z(u);return me(()=>{p.current!==u&&d.current?.querySelector(".table")?.scrollTo(0,0),p.current=u},[u]),t("div",{ref:d,children:[(s||m.length<n.length)&&t(Vf,{tries:n,order:c,rows:m.length}),t(Ic,{run:e,tries:n,rows:m,order:s?c:void 0,shown:o})]})}var jn=20,Bc=e=>e.slice(0,jn).join(", ")+(e.length>jn?", …":"");function Uf({task:e,shards:n,run_id:o,for:s}){return`${(e&&n?r(`{n} shard of {task}|{n} shards of {task}
{task} 的 {n} 个分片`,{n,task:e}):e)??r(`steps that could not be checked
无法检查的步骤`)} (${s??o})`}var qc=e=>Bc(Object.values(e.unstarted??{}).flat().map(Uf));function Gf({plan:e}){let n=(...o)=>Bc(e.tasks.filter(({action:s})=>o.includes(s)).map(({name:s})=>s));return t(ae,{rows:[[r(`Kept
保留`),n("keep")],[r(`Marked as done
标记为完成`),n("mark_done")],[r(`Passed without running
未运行即跳过`),qc(e)],[r(`Will run
将运行`),n("continue","repeat","add")],[r(`Skipped or removed
跳过或移除`),n("skip","remove")],[r(`New workspace
新工作区`),e.new_workspace]]})}async function Qf(e,n){let o=s=>D("POST",xe(e.id,"/retry/plan"),s);try{return t(Gf,{plan:await o(n)})}catch(s){if(H(s).status!==409||!n.mark_done||n.mark_unstarted)throw s;let a=await o({...n,mark_unstarted:!0}).then(qc,()=>"");if(!a)throw s;return t(k,{tone:"warn",children:r(`These steps never ran: {steps}. To run them, retry each called run, where you can mark the failed step as done, and then retry this run. To pass them without running, select the option above.
以下步骤从未运行：{steps}。若要运行它们，请先重试各个被调用的运行（可在其中将失败的步骤标记为完成），再重试本次运行。若要直接跳过，请勾选上方的选项。`,{steps:a})})}}function Xf({run:{tasks:e=[],cancelling:n}}){let o=["failed","cancelled","upstream_failed"].flatMap(a=>e.filter(i=>i.state===a&&i.wait_driver!=="approval"));if(o.length===0)return null;let s=r(`Mark as done, if you have done the work by hand
将已手动处理的任务标记为完成`);return t("div",{class:"field",role:"group","aria-label":s,children:[s,t("div",{class:"spaced",children:[o.slice(0,jn).map(({name:a,shards:i,state:l})=>t(Te,{name:"done",value:a,label:i<=1?a:l==="failed"&&!n?r(`{task} (its failed shards)
{task}（失败的分片）`,{task:a}):r(`{task} (all {n} shards; with max_failures, only those that started)
{task}（全部 {n} 个分片；设置了 max_failures 时仅限已启动的分片）`,{task:a,n:i})},a)),o.length>jn&&r(`and {n} more
另有 {n} 项`,{n:o.length-jn})]}),o.some(a=>a.wait_driver==="job")&&t(Te,{name:"unstarted",label:r(`In the called runs, also pass the steps that never ran
同时跳过被调用运行中从未运行的步骤`)})]})}var Zf=e=>t("p",{children:r(`The run continues with version {to} instead of {from}.
此运行将使用版本 {to} 继续，而不是版本 {from}。`,{to:e.current_version??0,from:e.version})});function zc({run:e}){let{job:n,version:o,current_version:s}=e,a=e.changed_jobs??(s?[{job:n,version:o,current_version:s}]:[]);if(a.length===0)return null;let i=jt(e)?r(`Continue with the current version
用当前版本继续`):r(`Retry with the current version
用当前版本重试`);return t(k,{tone:"warn",children:[t(Pr,{jobs:a}),t("p",{children:r(`This uses the old version. To use the current one, choose “{action}” instead.
此操作使用旧版本。如需使用当前版本，请改选“{action}”。`,{action:i})})]})}function zs(e,n){let o=Fa(e)&&(!n||!!e.changed_jobs),s=e.tasks?.filter(({state:c})=>c==="succeeded")??[],a=c=>({update:n,from_tasks:[q(c,"from")].filter(Boolean),mark_done:c.has("done")?c.getAll("done"):void 0,mark_unstarted:c.has("done")&&c.has("unstarted")||void 0}),i=c=>Qf(e,a(c)),l=c=>D("POST",xe(e.id,"/retry"),a(c));return{verb:n?r(`Retry with the current version
用当前版本重试`):r(`Retry
重试`),icon:"retry",body:t(f,{children:[t(ja,{}),n?t(Pr,{jobs:e.changed_jobs??[]}):t(zc,{run:e}),s.length>0&&t(ie,{name:"from",label:r(`Also repeat a successful task and all tasks after it
同时重新运行一个已成功的任务及其下游任务`),options:[["",r(`(none)
（无）`)],...s.map(({name:c})=>[c,c])]}),t(Xf,{run:e}),t(dn,{dryRun:i})]}),targets:o?[{...co(e,""),perform:l}]:[]}}var Wc=e=>({verb:r(`Continue with the current version
用当前版本继续`),icon:"retry",body:Zf(e),targets:jt(e)&&e.current_version?[co(e,"/update")]:[]});function Hc(e){let n=e.tasks?.filter(a=>a.failed>0&&!a.marked_done)??[],o=async a=>{let i=q(a,"task"),l=n.find(({name:m})=>m===i)?.items,c=ut(a,"shards").map(m=>{let d=/^\d+$/.test(m)?Number(m):l?.find(({name:u})=>u===m)?.shard;if(d===void 0)throw new be(r(`Task {task} has no shard named {shard}.
任务 {task} 没有名为 {shard} 的分片。`,{task:i,shard:m}));return d});await D("POST",xe(e.id,`/tasks/${encodeURIComponent(i)}/retry`),{shards:c})},s=n.some(a=>a.shards>1);return{verb:r(`Retry one task
重试单个任务`),icon:"retry",body:t(f,{children:[t("p",{children:r(`The failed shards of the task run again, followed by the tasks that depend on it.
该任务失败的分片将重新运行，随后运行其下游任务。`)}),t(zc,{run:e}),t(ie,{name:"task",label:r(`Task
任务`),options:n.map(({name:a})=>[a,a])}),s&&t(Q,{name:"shards",label:r(`Shards
分片`),hint:r(`Numbers or names, separated by commas. Leave empty for all failed shards.
编号或名称，用逗号分隔。留空表示所有失败的分片。`)})]}),targets:n.length>0&&(e.tasks_total>1||s)?[{...co(e,""),perform:o}]:[]}}var Ws=4;function Vc({tries:e,task:n}){let o=fe.value==="zh"?"，":", ",s=n&&!n.marked_done&&n.state!=="skipped"?n.shards-(n.items?.length??0):0;return t("span",{class:"counts",children:[yr(e).map(([a,i],l)=>t(f,{children:[l>0&&o,t("a",{class:Oe(a).tone,href:N({state:a,of:n?.name,q:null,view:null}),"aria-current":g("state")===a&&g("of")===(n?.name??"")||void 0,children:[A(i)," ",L(a)]})]},a)),s>0&&`${o}${A(s)} ${L("not_started")}`]})}function Uc({tries:e}){let n=[...new Set(e.filter(a=>a.shard&&gr(a)).map(({task:a})=>a))],o=n.sort((a,i)=>gt(a.state)-gt(i.state)).slice(0,Ws),s=e.some(({task:a})=>a!==o[0]);return t("ul",{class:"run-summary",children:[s&&t("li",{children:[o.length>0&&t("span",{class:"muted",children:r(`All tasks and shards
所有任务和分片`)}),t(Vc,{tries:e})]}),o.map(a=>t("li",{children:[t("span",{class:"muted",children:a.name}),t(Vc,{tries:e.filter(i=>i.task===a),task:a}),t("small",{children:a.duration?V(_e(a.duration)):a.started_at&&t(Ve,{run:a})})]},a.name)),n.length>Ws&&t("li",{class:"muted",children:r(`and {n} more
另有 {n} 项`,{n:n.length-Ws})})]})}var Hs=5;function Gc(e,n,o){let s=xe(e.id,`/tasks/${encodeURIComponent(n.task)}/${o?"approve":"reject"}`);return{verb:o?r(`Approve
批准`):r(`Reject
拒绝`),icon:o?"check":"cross",dangerous:!o,body:t(f,{children:[n.wait?.message&&t("p",{children:n.wait.message}),t(Q,{label:r(`Comment
备注`),name:"comment",maxLength:300})]}),targets:[{name:n.task,requires:{to:"operate",namespace:e.namespace},perform:a=>D("POST",s,{comment:q(a,"comment"),attempt:n.attempt.number})}]}}var Vs=e=>e.items?.find(n=>n.wait);function Qc({run:e}){let n=s=>s.wait?.kind==="approval",o=(e.tasks??[]).flatMap(s=>Vs(s)??[]).sort((s,a)=>Number(n(a))-Number(n(s)));return o.length===0?null:t(k,{tone:"info",children:[o.slice(0,Hs).map(s=>t("p",{class:"spaced wait",children:[t("strong",{children:s.task}),t(F,{cause:s.waiting_cause&&{...s.waiting_cause,task:void 0},text:s.waiting,job:x(e)}),fe.value==="zh"&&s.wait?.message&&t("q",{children:s.wait.message}),s.wait?.run_id&&t(te,{id:s.wait.run_id}),n(s)&&t(f,{children:[t(j,{primary:!0,action:Gc(e,s,!0)}),t(j,{action:Gc(e,s,!1)})]})]},s.task)),o.length>Hs&&r(`and {n} more
另有 {n} 项`,{n:o.length-Hs})]})}var Us=20;function Kf({run:e}){let n=Object.entries(e.task_last_success??{});return t("span",{class:"spaced",children:[n.slice(0,Us).map(([o,s])=>t("span",{class:"tag",children:[o,": ",s?t(S,{at:s,job:x(e)}):r(`none yet
暂无`)]},o)),n.length>Us&&r(`and {n} more
另有 {n} 项`,{n:n.length-Us})]})}function Yf({run:e}){let n=x(e);return t(ae,{rows:[[r(`Run
运行`),t("span",{class:"mono",children:e.id})],[r(`Version
版本`),t("a",{href:Le(n,"source",{version:e.version}),children:e.version})],[r(`Trigger
触发方式`),L(e.trigger)],[r(`Started by
发起者`),e.started_by&&kn(e)],[r(`Approved by
批准者`),e.approved_by?.join(", ")],[e.caller?r(`Called by
调用方`):r(`Upstream run
上游运行`),e.upstream_run_id&&t(te,{id:e.upstream_run_id})],[r(`Due
计划时间`),t(S,{at:Zt(e),job:n})],[r(`Time (run.time)
时间（run.time）`),e.run_time&&t(S,{at:e.run_time,job:n})],[r(`Previous success (run.last_success)
上次成功（run.last_success）`),e.last_success&&t(S,{at:e.last_success,job:n})],[r(`Previous success of each task (run.task_last_success)
各任务的上次成功（run.task_last_success）`),e.task_last_success&&t(Kf,{run:e})],[r(`Started
开始时间`),t(S,{at:e.started_at,job:n})],[r(`Duration
耗时`),t(Ve,{run:e})],[r(`Tasks finished
已结束任务`),e.tasks_total>1&&`${A(e.tasks_done)} / ${A(e.tasks_total)}`],[r(`Workspace
工作区`),e.workspace_node&&t(wt,{names:[e.workspace_node]})],[r(`Parameters
参数`),e.params&&t(rt,{of:e.params})],[r(`Archived
已归档`),e.archived&&r(`The run can be read, but not retried.
此运行可以查看，但无法重试。`)]]})}function eh({run:e}){let n=xe(e.id,"/why",{lang:fe.value}),o=T(n,{on:["run"],run:e.id,every:jt(e)?2e3:void 0}).data;if(!o?.cause||jt(e)&&e.tasks?.some(i=>i.name===o.cause?.task&&Vs(i)))return null;let s=e.state==="succeeded"&&o.cause.kind!=="slow",a=fe.value==="zh"&&!o.untranslated?.some(({cause:i})=>i.text===o.cause?.text);return t(k,{tone:Oe(e.state).tone==="good"||e.delayed_until?"info":"warn",children:t("details",{children:[t("summary",{children:[t(F,{cause:a?void 0:o.cause,text:o.cause.text,job:x(e),frame:s?Pa:void 0}),e.error_line&&t("code",{class:"error-line",children:e.error_line})]}),t(un,{why:o,job:x(e)})]})})}function th({run:e}){let n=e.tasks?.filter(o=>o.marked_done)??[];return n.length===0?null:t(k,{tone:"info",children:n.map(({name:o,marked_done:s})=>t("p",{class:"spaced",children:[t("strong",{children:o}),t("span",{children:s?.by?r(`Marked as done by {name}
由 {name} 标记为完成`,{name:Me(s.by)}):r(`Marked as done
标记为完成`)}),t(S,{at:s?.at,job:x(e)})]},o))})}function nh({run:e}){let n=de(()=>Bo(e),[e]),o=Fc(n),s=g("view")==="graph"?"graph":"attempts",a=[["attempts",r(`Attempts
尝试`)],["graph",r(`Graph
依赖图`)]],i=e.tasks_total>1&&t(Je,{label:r(`Tasks
任务`),value:s,options:a,onChange:l=>W(N({view:l}))});return t(f,{children:[t(Yf,{run:e}),e.late_result&&t(k,{tone:e.late_result.counted?"info":"warn",children:r(`Late result: {text}
迟到的结果：{text}`,{text:e.late_result.text})}),e.side&&t(k,{tone:"info",children:Os()}),t(th,{run:e}),t(eh,{run:e}),t(Qc,{run:e}),t(R,{title:r(`Tasks
任务`),actions:i,class:"attempts",children:[br(n)&&t(Uc,{tries:n}),s==="graph"?t(nr,{tasks:e.tasks?.map(Cs)??[],shape:`${e.id} ${e.version}`,linkOf:({name:l})=>N({task:l,shard:null,attempt:null,line:null}),current:o[0]?.task.name}):t(Jc,{run:e,tries:n,shown:o})]}),t(jc,{run:e,shown:o})]})}function oh({id:e}){let n=T(xe(e,"",{no_output:!0}),s=>({on:["run"],run:s?.id,every:s&&jt(s)&&!s.delayed_until?700:void 0})),o=n.data;return t(E,{title:o?r(`Run of {job}
{job} 的运行`,{job:Y(x(o))}):r(`Run {id}
运行 {id}`,{id:e}),heading:o&&t(f,{children:[t(He,{id:x(o)})," ",t("span",{class:"muted",children:"/"})," ",r(`Run
运行`)]}),fill:!0,zone:G(o&&x(o)),aside:o&&t(Ns,{run:o}),actions:o&&!o.archived&&t(f,{children:[t(j,{primary:!0,action:zs(o,!!o.changed_jobs),shortcut:"r"}),o.changed_jobs&&t(j,{action:zs(o,!1)}),t(j,{action:Hc(o)}),t(j,{action:Wc(o)}),t(j,{action:mo([o])})]}),children:[t(M,{of:n,children:s=>t(nh,{run:s},fe.value)}),n.error?.status===404&&t("p",{children:[r(`A skipped time has no run, and an old run may no longer be kept. The ledger may still show the outcome.
跳过的时间没有运行，较早的运行也可能已不再保留。台账中可能仍有其结果。`)," ",t("a",{href:"/ui/ledger",children:r(`Ledger
台账`)})]})]})}var Xc=({job:e},n)=>Le(x(e),"trends",{range:g("range"),task:n}),rh=()=>[{title:r(`Task
任务`),share:18,cell:e=>t("a",{href:Xc(e,e.task),title:e.task,children:e.task})},{title:r(`Difference
变化`),width:230,sorted:"descending",cell:({change:e})=>t(Nn,{of:e})},{title:r(`Job
作业`),cell:e=>t("a",{class:"name trend-job",href:Xc(e),title:x(e.job),children:t(Ie,{id:x(e.job)})})},{title:r(`At first
最初耗时`),width:100,show:"minor",cell:({change:e})=>t(bt,{of:e.before})},{title:r(`Usually
通常耗时`),width:100,show:"minor",cell:({change:e})=>t(bt,{of:e.usual})}];function sh({report:e}){let{tasks:n,total:o,skipped_jobs:s}=e,a=[s&&r(`{n} job was not examined in time. Filter to include it.|{n} jobs were not examined in time. Filter to include them.
有 {n} 个作业未能在时限内检查。请缩小筛选范围。`,{n:s}),e.more_tasks&&r(`A job has so many tasks that some were not examined.
某个作业的任务过多，部分任务未检查。`),o>n.length&&r(`These are the largest {n} of {total} slowdowns. Filter to see the others.
共有 {total} 个任务变慢，这里是变慢最多的 {n} 个。筛选后可查看其余任务。`,{n:n.length,total:o})].filter(Boolean);return a.length>0?t(k,{tone:"warn",children:a.join(" ")}):null}function ah(){let e=_("/v1/slowdowns",{...De(),...sr(G())}),n=T(e,{every:5*Gn}),o=n.data;return t(E,{title:r(`Trends
趋势`),aside:t("span",{class:"muted",children:r(`Tasks that have become slower
变慢的任务`)}),fill:!0,children:[t(le,{children:[t(st,{}),t(ar,{})]}),t(ue,{of:n}),t(pe,{of:o}),o&&t(sh,{report:o}),(o??!n.error)&&t(I,{main:!0,label:r(`Tasks that have become slower
变慢的任务`),columns:rh(),rows:o?.tasks,outdated:n.of!==e,keyOf:({job:s,task:a})=>`${x(s)} ${a}`,empty:r(`No task of {n} job has become slower.|No task of {n} jobs has become slower.
{n} 个作业中没有任务变慢。`,{n:o?.jobs??0})}),t(or,{})]})}var Gs=["waiting","running"];function ih(){let e=Gs.filter(n=>n===g("state"));return t(E,{title:r(`Current tasks
当前任务`),fill:!0,children:[t(le,{children:[t(st,{}),t(je,{name:"state",label:r(`State
状态`),all:r(`Any state
所有状态`),words:Gs})]}),t(Va,{main:!0,answer:za({...De(),limit:Wa}),states:e.length>0?e:Gs})]})}export{Qm as Apply,ed as Audit,id as Autoscale,gd as Calendar,hd as Calendars,dd as Cron,_d as Events,Od as Executors,jd as Failures,du as Form,Hp as Job,of as Ledger,vf as Node,hf as Nodes,vd as Pool,wd as Pools,Pm as Receivers,oh as Run,lf as Runs,sm as Secrets,Om as Silences,ah as Slowdowns,ih as Tasks,gm as Tokens};
