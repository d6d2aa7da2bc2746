import{$ as dt,$a as ve,A as Lr,Aa as Ze,Ab as We,Bb as Zr,Ca as fo,Cb as _e,D as Rr,Da as S,E as Fe,Ea as hn,F as nt,Fa as gn,G as co,Ga as Br,Gb as Kr,H as Tt,Ha as pt,Hb as Lt,I as mt,Ia as Le,Ib as ho,J as Ar,Ja as Ke,Jb as Tn,K as Q,Ka as Be,Kb as Cn,La as bn,Lb as Yr,M as I,Ma as yn,Mb as es,N as P,Na as rt,Nb as ts,O as B,Oa as ut,P as Nr,Pb as ns,Q as w,Qa as zr,R as ye,Ra as ft,Rb as os,S as we,Sa as he,T as z,Ta as Ye,Tb as gt,U as se,Ua as E,V as Je,Va as ge,W as Me,Wa as _,Xa as _t,Y as dn,Ya as ze,Z as F,Za as st,_a as wn,a as fe,aa as G,ab as Y,b as sn,ba as $r,bb as at,ca as pn,cb as Wr,d as Tr,da as Ct,db as St,e as Cr,eb as ke,f as _r,fa as T,fb as vn,g as Sr,gb as qr,ha as mo,hb as $,ib as Vr,ja as un,jb as Pt,ka as J,kb as Hr,l as lo,la as Ce,lb as Ur,m as Pr,ma as ne,mb as ht,n as an,na as po,nb as Gr,oa as uo,p as xt,pa as ot,pb as kn,q as Ie,qa as Xe,r as ln,ra as fn,s as cn,sa as Er,sb as ee,t,ta as Or,tb as W,u as pe,ua as Fr,ub as xn,v as mn,va as jr,wa as Dr,wb as Qr,xa as Ir,xb as Xr,ya as Jr,za as Mr}from"./chunk-OGNNSR4U.js";import{A as j,B as o,C as A,D as C,E as Qe,F as X,G as L,H,I as Ee,J as Te,K as kt,L as Bt,M as wr,N as vr,Q as kr,R as x,S as on,T as Pe,U as D,V as re,W as Oe,Y as ce,Z as U,b,ba as rn,ca as xr,d as hr,da as O,e as gr,h as v,i as oe,j as be,k as te,l as tt,m as en,n as br,p as tn,q as yr,s as nn,t as vt,w as V,x as de}from"./chunk-4ENQJLWU.js";import{a as pi,b as ui}from"./chunk-SQE76S5B.js";var aa=pi((Wb,sa)=>{"use strict";var lt=[[{color:"0, 0, 0",class:"ansi-black"},{color:"187, 0, 0",class:"ansi-red"},{color:"0, 187, 0",class:"ansi-green"},{color:"187, 187, 0",class:"ansi-yellow"},{color:"0, 0, 187",class:"ansi-blue"},{color:"187, 0, 187",class:"ansi-magenta"},{color:"0, 187, 187",class:"ansi-cyan"},{color:"255,255,255",class:"ansi-white"}],[{color:"85, 85, 85",class:"ansi-bright-black"},{color:"255, 85, 85",class:"ansi-bright-red"},{color:"0, 255, 0",class:"ansi-bright-green"},{color:"255, 255, 85",class:"ansi-bright-yellow"},{color:"85, 85, 255",class:"ansi-bright-blue"},{color:"255, 85, 255",class:"ansi-bright-magenta"},{color:"85, 255, 255",class:"ansi-bright-cyan"},{color:"255, 255, 255",class:"ansi-bright-white"}]],Ql=/(https?:\/\/(?:[A-Za-z0-9#;/?:@=+$',_.!~*()[\]-]|&amp;|%[A-Fa-f0-9]{2})+)/gm,Jo=class e{static escapeForHtml(n){return new e().escapeForHtml(n)}static linkify(n){return new e().linkify(n)}static ansiToHtml(n,r){return new e().ansiToHtml(n,r)}static ansiToJson(n,r){return new e().ansiToJson(n,r)}static ansiToText(n,r){return new e().ansiToText(n,r)}constructor(){this.fg=this.bg=this.fg_truecolor=this.bg_truecolor=this.link=null,this.bright=0,this.decorations=[]}setupPalette(){this.PALETTE_COLORS=[];for(let c=0;c<2;++c)for(let m=0;m<8;++m)this.PALETTE_COLORS.push(lt[c][m].color);let n=[0,95,135,175,215,255],r=(c,m,p)=>n[c]+", "+n[m]+", "+n[p],s,a,i;for(let c=0;c<6;++c)for(let m=0;m<6;++m)for(let p=0;p<6;++p)this.PALETTE_COLORS.push(r(c,m,p));let l=8;for(let c=0;c<24;++c,l+=10)this.PALETTE_COLORS.push(l+", "+l+", "+l)}escapeForHtml(n){return n.replace(/[&<>\"]/gm,r=>r=="&"?"&amp;":r=='"'?"&quot;":r=="<"?"&lt;":r==">"?"&gt;":"")}linkify(n){return n.replace(Ql,r=>`<a href="${r}">${r}</a>`)}ansiToHtml(n,r){return this.process(n,r,!0)}ansiToJson(n,r){return r=r||{},r.json=!0,r.clearLine=!1,this.process(n,r,!0)}ansiToText(n,r){return this.process(n,{hyperlinks:!!(r&&r.hyperlinks)},!1)}process(n,r,s){let a=this;r==null&&(r={});let i=n.split(r.hyperlinks?/\033\[|(?=\033\]8;)/:/\033\[/),l=i.shift();r.hyperlinks&&/^\033\]8;/.test(l)&&(i.unshift(l),l=""),r.clearLine=/\r/.test(n);let c=i.map(m=>this.processChunk(m,r,s));if(r&&r.json){let m=a.processChunkJson("",r);return m.content=l,m.clearLine=r.clearLine,c.unshift(m),r.remove_empty&&(c=c.filter(p=>!p.isEmpty())),c}else c.unshift(l);return c.join("")}processChunkJson(n,r,s){r=typeof r>"u"?{}:r;let a=r.use_classes=typeof r.use_classes<"u"&&r.use_classes,i=r.key=a?"class":"color",l={content:n,fg:null,bg:null,fg_truecolor:null,bg_truecolor:null,isInverted:!1,clearLine:r.clearLine,decoration:null,decorations:[],was_processed:!1,isEmpty:()=>!l.content};r.hyperlinks&&(l.link=null);let c=n.match(/^([!\x3c-\x3f]*)([\d;]*)([\x20-\x2c]*[\x40-\x7e])([\s\S]*)/m),m=r.hyperlinks&&n.match(/^\x1B\]8;[^;\x07\x1B]*;([^\x07\x1B]*)(?:\x07|\x1B\\)([\s\S]*)/);if(m&&(c=[n,"","","m",m[2]]),!c)return l;let p=l.content=c[4],d=m?[]:c[2].split(";");if(c[1]!==""||c[3]!=="m"||!s)return l;let u=this;for(m&&(u.link=m[1]||null);d.length>0;){let h=d.shift(),f=parseInt(h);if(isNaN(f)||f===0)u.fg=u.bg=null,u.decorations=[];else if(f===1)u.addDecoration("bold");else if(f===2)u.addDecoration("dim");else if(f===3)u.addDecoration("italic");else if(f===4)u.addDecoration("underline");else if(f===5)u.addDecoration("blink");else if(f===7)u.addDecoration("reverse");else if(f===8)u.addDecoration("hidden");else if(f===9)u.addDecoration("strikethrough");else if(f===21)u.removeDecoration("bold");else if(f===22)u.removeDecoration("bold"),u.removeDecoration("dim");else if(f===23)u.removeDecoration("italic");else if(f===24)u.removeDecoration("underline");else if(f===25)u.removeDecoration("blink");else if(f===27)u.removeDecoration("reverse");else if(f===28)u.removeDecoration("hidden");else if(f===29)u.removeDecoration("strikethrough");else if(f===39)u.fg=null;else if(f===49)u.bg=null;else if(f>=30&&f<38)u.fg=lt[0][f%10][i];else if(f>=90&&f<98)u.fg=lt[1][f%10][i];else if(f>=40&&f<48)u.bg=lt[0][f%10][i];else if(f>=100&&f<108)u.bg=lt[1][f%10][i];else if(f===38||f===48){let y=f===38;if(d.length>=1){let g=d.shift();if(g==="5"&&d.length>=1){let k=parseInt(d.shift());if(k>=0&&k<=255)if(!a)this.PALETTE_COLORS||u.setupPalette(),y?u.fg=this.PALETTE_COLORS[k]:u.bg=this.PALETTE_COLORS[k];else{let N=k>=16?"ansi-palette-"+k:lt[k>7?1:0][k%8].class;y?u.fg=N:u.bg=N}}else if(g==="2"&&d.length>=3){let k=parseInt(d.shift()),N=parseInt(d.shift()),M=parseInt(d.shift());if(k>=0&&k<=255&&N>=0&&N<=255&&M>=0&&M<=255){let Z=k+", "+N+", "+M;a?y?(u.fg="ansi-truecolor",u.fg_truecolor=Z):(u.bg="ansi-truecolor",u.bg_truecolor=Z):y?u.fg=Z:u.bg=Z}}}}}if(u.fg!=="ansi-truecolor"&&(u.fg_truecolor=null),u.bg!=="ansi-truecolor"&&(u.bg_truecolor=null),u.fg===null&&u.bg===null&&u.decorations.length===0&&u.link===null)return l;{let h=[],f=[],y={};return l.fg=u.fg,l.bg=u.bg,l.fg_truecolor=u.fg_truecolor,l.bg_truecolor=u.bg_truecolor,l.decorations=u.decorations,l.decoration=u.decorations.slice(-1).pop()||null,r.hyperlinks&&(l.link=u.link),l.was_processed=!0,l}}processChunk(n,r,s){r=r||{};let a=this.processChunkJson(n,r,s),i=r.use_classes;if(a.decorations=a.decorations.filter(h=>{if(h==="reverse"){a.fg||(a.fg=lt[0][7][i?"class":"color"]),a.bg||(a.bg=lt[0][0][i?"class":"color"]);let f=a.fg;a.fg=a.bg,a.bg=f;let y=a.fg_truecolor;return a.fg_truecolor=a.bg_truecolor,a.bg_truecolor=y,a.isInverted=!0,!1}return!0}),r.json)return a;if(a.isEmpty())return"";if(!a.was_processed)return a.content;let l=[],c=[],m=[],p={},d=h=>{let f=[],y;for(y in h)h.hasOwnProperty(y)&&f.push("data-"+y+'="'+this.escapeForHtml(h[y])+'"');return f.length>0?" "+f.join(" "):""};a.isInverted&&(p["ansi-is-inverted"]="true"),a.fg&&(i?(l.push(a.fg+"-fg"),a.fg_truecolor!==null&&(p["ansi-truecolor-fg"]=a.fg_truecolor,a.fg_truecolor=null)):l.push("color:rgb("+a.fg+")")),a.bg&&(i?(l.push(a.bg+"-bg"),a.bg_truecolor!==null&&(p["ansi-truecolor-bg"]=a.bg_truecolor,a.bg_truecolor=null)):l.push("background-color:rgb("+a.bg+")")),a.decorations.forEach(h=>{if(i){c.push("ansi-"+h);return}h==="bold"?c.push("font-weight:bold"):h==="dim"?c.push("opacity:0.5"):h==="italic"?c.push("font-style:italic"):h==="hidden"?c.push("visibility:hidden"):h==="strikethrough"?m.push("line-through"):m.push(h)}),m.length&&c.push("text-decoration:"+m.join(" "));let u=a.content;return(!a.link||l.length||c.length||Object.keys(p).length)&&(i?u='<span class="'+l.concat(c).join(" ")+'"'+d(p)+">"+u+"</span>":u='<span style="'+l.concat(c).join(";")+'"'+d(p)+">"+u+"</span>"),a.link&&/^(https?|ftp|mailto|file):/i.test(a.link)&&(u='<a href="'+a.link.replace(/"/g,"&quot;")+'">'+u+"</a>"),u}addDecoration(n){this.decorations.indexOf(n)<0&&this.decorations.push(n)}removeDecoration(n){let r=this.decorations.indexOf(n);for(;r>=0;)this.decorations.splice(r,1),r=this.decorations.indexOf(n)}};sa.exports=Jo});var go=200,fi=2e3;function ae(e,n,r,s="page"){let a=L(e,{...n,page_token:x(s)}),[i,l]=v({list:a,row:0}),c=Math.max(i.list===a?i.row:0,Pe("row")),m=Math.min((Math.floor((c+go/2)/go)+1)*go,fi),p=L(e,{...n,page_token:x(s),per_page:m}),d=T(p,r),u=te(a);u.current=a;let h=en((f,y)=>{let g=u.current;l(k=>k.list===g&&y<=k.row?k:{list:g,row:y})},[]);return{...d,rows:d.data?.items??(d.error&&[]),outdated:mo(d.of)!==mo(p),onRange:h,pageParam:s}}function hi({list:{data:e}}){if(!e)return null;let n=e.next_page_token;return t("div",{class:"pager",children:[t("span",{children:n?o(`{n} rows loaded, more available
已加载 {n} 行，还有更多`,{n:e.items.length}):o(`{n} row|{n} rows
共 {n} 行`,{n:e.items.length})}),x("page")&&t("a",{href:D({page:null,row:null}),children:o(`Newest
最新`)}),n&&t("a",{href:D({page:n,row:null}),children:o(`Older
更早`)})]})}function rs({data:e,error:n},r){return!n&&(e?.incomplete?o(`None of the stored records match.
已保存的记录中没有匹配项。`):r)}function xe({list:e,empty:n,...r}){let s=e.data?.next_page_token;return t(b,{children:[t(ye,{of:e}),t(_e,{of:e.data}),t(W,{...r,tall:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:rs(e,n)}),(s??x(e.pageParam))&&t("div",{class:"card-foot",children:[x(e.pageParam)&&t("a",{href:D({[e.pageParam]:null}),children:o(`First page
第一页`)}),s&&t("a",{href:D({[e.pageParam]:s}),children:o(`Next page
下一页`)})]})]})}function Rt({list:e,empty:n,...r}){return t(b,{children:[t(ye,{of:e}),t(_e,{of:e.data}),t(W,{...r,main:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:rs(e,n)}),t(hi,{list:e})]})}var it=({children:e})=>t(Le,{children:[t(Ke,{name:"ns",label:o(`Namespace
命名空间`),main:!0}),e]}),qe=()=>({namespace:x("ns").trim()||"*"}),At=()=>t(J,{name:"namespace",label:o(`Namespace
命名空间`),defaultValue:x("ns").trim()||ln(),required:!0}),Nt=({id:e})=>t("strong",{title:e,children:t(st,{id:e})}),Ve=e=>({title:o(`Actions
操作`),head:t(xn,{children:o(`Actions
操作`)}),width:180,cell:n=>t("span",{class:"row-actions",children:e(n).map(r=>t(F,{action:r},r.verb))})});V(["off","已关闭"]);var as=(e,n,r=!1)=>L(`/v1/secrets/${encodeURIComponent(n)}`,{namespace:e,force:r}),ss=e=>({verb:e?o(`Replace
替换`):o(`Set a secret
设置机密`),icon:e?void 0:"plus",body:t(b,{children:[!e&&t(b,{children:[t(J,{name:"name",label:o(`Name
名称`),required:!0,autofocus:!0,hint:o(`A secret with the same name is replaced.
同名机密将被替换。`)}),t(At,{})]}),t("label",{class:"field",children:[o(`Value
值`),t("textarea",{class:"masked",name:"value",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1})]})]}),targets:[{name:e?X(C(e)):"",requires:{to:"change secrets",namespace:e?.namespace},perform:n=>O("PUT",as(e?.namespace??G(n,"namespace").trim(),e?.name??G(n,"name").trim()),{value:G(n,"value")})}]}),gi=e=>({verb:o(`Delete
删除`),dangerous:!0,body:t(Ce,{name:"force",label:o(`Delete it even if jobs or receivers use it. They will then fail.
即使有作业或接收方在使用也删除，它们随后将会失败。`)}),targets:[{name:X(C(e)),requires:{to:"change secrets",namespace:e.namespace},perform:n=>O("DELETE",as(e.namespace,e.name,n.has("force")))}]});function bi(){let e=ae("/v1/secrets",qe(),{on:["audit"]}),n=location.protocol==="https:",r=T(n?null:"/v1/secure").data,s=n||r?.dev,a=Ie({to:"change secrets"});return t(I,{title:o(`Secrets
机密`),actions:s&&t(F,{action:ss()}),children:[t("p",{class:"description",children:[o(`Jobs and receivers refer to secrets by name. Values are never shown.
作业和接收方通过名称引用机密。机密的值不会显示。`)," ",a]}),r&&!s&&!a&&t(w,{tone:"info",children:[o(`Setting a secret requires a key file on the nodes and an HTTPS connection. You can also run:
设置机密需要节点上有密钥文件，并使用 HTTPS 连接。也可以执行：`)," ",t("code",{children:"rota secret put NAME"})]}),t(it,{}),t(xe,{label:o(`Secrets
机密`),list:e,columns:[{title:o(`Name
名称`),cell:i=>t(Nt,{id:C(i)})},{title:o(`Last set
上次设置`),width:ee,cell:i=>t(_,{at:i.set_at})},{title:o(`By
操作者`),cell:i=>t($,{text:ke(i.set_by)})},Ve(i=>[...s?[ss(i)]:[],gi(i)])],keyOf:C,empty:o(`There are no secrets.
没有机密。`)})]})}var yi=/^(0|(\d+(\.\d+)?(ns|us|ms|[smhdw]))+)$/;function _n(e,n,r){let s=ot(e,n);if(!s||yi.test(s))return s;throw new ce(o(`{value} is not a duration. Enter a number with a unit (s, m, h, d or w), such as {example}.
{value} 不是有效的时长。请输入带单位（s、m、h、d 或 w）的数字，例如 {example}。`,{value:s,example:r}))}V(["isolated","隔离"]);var is="abcdefghijklmnopqrstuvwxyz234567",wi=52;async function vi(e){let n=Array.from(crypto.getRandomValues(new Uint8Array(wi)),i=>is[i%is.length]).join(""),r=new Uint8Array(await crypto.subtle.digest("SHA-256",new TextEncoder().encode(n))),s={name:ot(e,"name"),role:G(e,"role"),isolated:e.has("isolated"),namespaces:Xe(e,"namespaces"),as:Xe(e,"as"),expires_in:_n(e,"expires","90d"),digest:btoa(String.fromCharCode(...r))},a=await O("POST","/v1/tokens",s);return{...a,token:`rota_${a.pin}_${a.id}_${n}`}}function ki(){let[e,n]=v("viewer"),[r,s]=v(!1);return t(b,{children:[t(J,{name:"name",label:o(`Name
名称`),required:!0,autofocus:!0}),t(ne,{name:"role",label:o(`Role
角色`),options:["viewer","operator","admin"].map(a=>[a,A(a)]),onChange:a=>n(a.currentTarget.value)}),e!=="admin"&&t(Ce,{name:"isolated",label:o(`Isolated: it can read only its own namespaces
隔离：只能读取自己的命名空间`),checked:r,onChange:()=>s(!r)}),(e==="operator"||e==="viewer"&&r)&&t(J,{name:"namespaces",label:o(`Namespaces
命名空间`),required:!0,hint:`${o(`Separated by commas.
用逗号分隔。`)} ${o(`* means all namespaces.
* 表示所有命名空间。`)}`}),e==="operator"&&t(J,{name:"as",label:o(`Jobs run as
作业运行用户`),hint:o(`Users, separated by commas. Without a user, the token cannot apply or delete jobs.
用户名，用逗号分隔。未指定用户时，此令牌不能应用或删除作业。`)}),t(J,{name:"expires",label:o(`Expires after
有效期`),placeholder:"90d",hint:`${o(`For example, 90d for 90 days or 12h for 12 hours.
例如，90d 表示 90 天，12h 表示 12 小时。`)} ${o(`Leave empty for a token that never expires.
留空则令牌永不过期。`)}`})]})}var ls=e=>({verb:o(`Create a token
创建令牌`),icon:"plus",body:t(ki,{}),targets:[{name:"",requires:{to:"administer"},perform:n=>vi(n).then(e)}]});V(["expired","已过期"],["worker","工作节点"]);var xi=({name:e,role:n})=>({verb:o(`Revoke
吊销`),dangerous:!0,body:t(b,{children:[t("p",{children:n==="worker"?o(`No more workers can join with this token. Workers that have joined keep running.
工作节点将无法再用此令牌加入。已加入的工作节点继续运行。`):o(`The token and its sessions stop working immediately. This cannot be undone.
此令牌及其会话将立即失效。此操作无法撤销。`)}),xt.value?.kind==="token"&&xt.value.name===e&&t(w,{tone:"warn",children:o(`You are signed in with this token.
你正在使用此令牌登录。`)})]}),targets:[{name:e,requires:{to:"administer"},perform:()=>O("DELETE",`/v1/tokens/${encodeURIComponent(e)}`)}]}),Ti=e=>e.revoked_at?"revoked":e.expires_at&&E(e.expires_at)<=fe()?"expired":"valid",Ci=({role:e,isolated:n,job:r,namespaces:s,as:a})=>[A(e),n&&o(`isolated
隔离`),r&&X(C(r)),s?.join(", "),a&&o(`as {users}
运行用户 {users}`,{users:a.join(", ")})].filter(Boolean).join(" · "),_i=()=>[{title:o(`Name
名称`),share:16,cell:({name:e})=>t(Nt,{id:e})},{title:o(`State
状态`),width:110,cell:e=>t(S,{state:Ti(e)})},{title:o(`Rights
权限`),cell:e=>t($,{text:Ci(e)})},{title:o(`Valid until
有效期至`),width:180,show:"minor",cell:e=>t(_,{at:e.revoked_at??e.expires_at})},{title:o(`Last used
上次使用`),width:180,show:"minor",cell:e=>t(_,{at:e.last_used_at})},{title:o(`Created by
创建者`),width:180,show:"wide",cell:e=>t($,{text:ke(e.created_by)})},{...Ve(e=>e.revoked_at?[]:[xi(e)]),width:100}];function Si({token:{name:e,token:n=""},onHide:r}){let s=()=>{navigator.clipboard.writeText(n).then(()=>Me(o(`Copied.
已复制。`)),()=>Me(o(`The browser refused to copy. Select the token and copy it yourself.
浏览器拒绝了复制，请选中令牌手动复制。`)))};return t(w,{tone:"warn",children:t("div",{class:"stack",role:"status",children:[t("strong",{children:o(`Copy the token {name} now. It cannot be shown again.
请立即复制令牌 {name}，之后将无法再次显示。`,{name:e})}),t("code",{class:"new-token",children:n}),t("span",{class:"spaced",children:[t("button",{class:"primary",onClick:s,children:o(`Copy
复制`)}),t("button",{onClick:r,children:o(`Close
关闭`)})]})]})})}function Pi(){let e=ae("/v1/tokens",{},{on:["audit"]}),n=T("/v1/secure").data,[r,s]=v(),a=isSecureContext&&n?.pin;return t(I,{title:o(`Tokens
令牌`),actions:a&&!r&&t(F,{action:ls(s)}),children:[n&&!n.secured&&t(w,{tone:"warn",children:[o(`This cluster is open: anyone who can reach it has full access, without a token. To change that, see:
此集群未启用安全模式：能连接到它的人无需令牌即有全部权限。如需启用，请参阅：`)," ",t("code",{children:"rota secure --help"})]}),n&&!a&&t(w,{tone:"info",children:o(`Creating a token requires a key file on the nodes and an HTTPS connection.
创建令牌需要节点上有密钥文件，并使用 HTTPS 连接。`)}),r&&t(Si,{token:r,onHide:()=>s(void 0)}),t(xe,{label:o(`Tokens
令牌`),list:e,columns:_i(),keyOf:({id:i})=>i,empty:o(`There are no tokens.
没有令牌。`)})]})}function Li(){return xt.value?Ie({to:"administer"})?t(I,{title:o(`Tokens
令牌`),children:t(w,{tone:"info",children:o(`Only an admin can see and change tokens.
只有管理员可以查看和修改令牌。`)})}):t(Pi,{}):t(we,{})}function Ri(){let[e,n]=v("slack"),r={slack:"Slack",dingtalk:o(`DingTalk
钉钉`),feishu:o(`Feishu
飞书`),wecom:o(`WeCom
企业微信`),email:o(`Email
电子邮件`),pagerduty:"PagerDuty",webhook:"Webhook"};return t(b,{children:[t(ne,{name:"kind",label:o(`Type
类型`),options:Object.entries(r),value:e,onChange:s=>n(s.currentTarget.value)}),e==="email"&&t(b,{children:[t(J,{name:"server",label:o(`Mail server
邮件服务器`),placeholder:"mail.example.com:587",required:!0}),t(J,{name:"from",label:o(`Sender
发件人`),required:!0}),t(J,{name:"to",label:o(`Recipients, separated by commas
收件人（用逗号分隔）`),required:!0}),t(J,{name:"username",label:o(`User name
用户名`)}),t(J,{name:"password",label:o(`Password
密码`),class:"masked"})]}),e==="pagerduty"&&t(J,{name:"routing_key",label:o(`Routing key
路由密钥`),class:"masked",required:!0}),e!=="email"&&e!=="pagerduty"&&t(J,{name:"url",label:o(`Webhook URL
Webhook 地址`),type:"url",required:!0}),["dingtalk","feishu","webhook"].includes(e)&&t(J,{name:"secret",label:o(`Signing secret
签名密钥`),class:"masked"})]})}async function Ai(e,n=G(e,"namespace").trim()){let s=Object.fromEntries(["name","kind","url","secret","routing_key","server","from","username","password"].map(l=>[l,ot(e,l)])),a={jobs:[],receivers:[{...s,namespace:n,to:Xe(e,"to")}]};if(!(await O("POST","/v1/dry-run",a)).receivers?.[0]?.created)throw new ce(o(`A receiver with this name already exists. Choose another name.
已存在同名接收方，请换一个名称。`));await O("PUT","/v1/jobs",a)}var Sn=e=>({verb:o(`Add a receiver
添加接收方`),icon:"plus",body:t(b,{children:[t("p",{children:o(`The receiver is notified about the problems of all jobs in its namespace.
接收方会收到其命名空间内所有作业的问题通知。`)}),t(J,{name:"name",label:o(`Name
名称`),required:!0,autofocus:!0}),e===void 0&&t(At,{}),t(Ri,{})]}),targets:[{name:"",requires:{to:"apply",namespace:e},perform:n=>Ai(n,e)}]});var bo=({spec:{namespace:e="default",name:n}})=>C({namespace:e,name:n});function Ni(e){let{namespace:n,name:r}=e.spec,s=(l="")=>L(`/v1/receivers/${encodeURIComponent(r)}${l}`,{namespace:n}),a=X(bo(e)),i=async()=>{let{delivered:l,error:c=""}=await O("POST",s("/test"));if(!l)throw new ce(o(`The test message was not delivered: {error}
测试消息未送达：{error}`,{error:c}))};return[{verb:o(`Test
测试`),body:t("p",{children:o(`Sends a test message to {to}.
向 {to} 发送一条测试消息。`,{to:e.to})}),targets:[{name:a,requires:{to:"operate",namespace:n},perform:i}]},{verb:o(`Delete
删除`),dangerous:!0,body:t("p",{children:o(`The receiver gets no more notifications. It cannot be deleted while a job names it.
此接收方将不再收到通知。仍有作业引用时无法删除。`)}),targets:[{name:a,requires:{to:"apply",namespace:n},perform:()=>O("DELETE",s())}]}]}var $i=({failures:e,withheld:n,messages:r})=>e?"failing":n?"withheld":r>0?"ok":"unused",Ei=()=>[{title:o(`Name
名称`),share:16,cell:e=>t(Nt,{id:bo(e)})},{title:o(`State
状态`),width:110,cell:e=>t(S,{state:$i(e)})},{title:o(`Destination or error
目标地址或错误`),cell:({spec:e,to:n,failures:r,last_error:s,withheld:a})=>t($,{text:r?s:a??`${e.kind} · ${n}`})},{title:o(`Waiting
等待中`),width:80,show:"minor",cell:({pending:e})=>j(e)},{title:o(`Last delivery
上次送达`),width:180,show:"minor",cell:e=>t(_,{at:e.sent_at})},{title:o(`Jobs
作业`),width:80,show:"wide",cell:({jobs:e})=>j(e)},{...Ve(Ni),width:150}],Oi=()=>[{title:o(`Time
时间`),width:180,show:"minor",cell:e=>t(_,{at:e.occurred_at})},{title:o(`Subject
对象`),share:16,cell:e=>e.job?t(ve,{id:C(e)}):t($,{text:e.subject})},{title:o(`State
状态`),width:110,cell:e=>t(S,{state:e.status})},{title:o(`Event
事件`),width:100,show:"minor",cell:e=>t($,{text:A(e.event)})},{title:o(`Receiver
接收方`),share:14,cell:e=>t($,{text:e.receiver??e.to})},{title:o(`Last error
最近的错误`),cell:e=>t($,{text:e.last_error})},{title:o(`Next attempt
下次尝试`),width:180,show:"wide",cell:e=>t(_,{at:e.status==="pending"?e.next_at:null})}];function Fi(){let e={on:["notification","audit"]},n=ae("/v1/receivers",qe(),e),r=ae("/v1/notifications",qe(),e,"notifications");return t(I,{title:o(`Receivers
接收方`),actions:t(F,{primary:!0,action:Sn()}),children:[t("p",{class:"description",children:o(`Receivers get alerts about jobs and the cluster. A receiver block in a job file defines one.
接收方接收作业和集群的告警。可在作业文件中用 receiver 块定义。`)}),t(it,{}),t(xe,{label:o(`Receivers
接收方`),list:n,columns:Ei(),keyOf:bo,empty:o(`There are no receivers.
没有接收方。`)}),t(P,{title:o(`Undelivered notifications
未送达的通知`),children:t(xe,{label:o(`Undelivered notifications
未送达的通知`),list:r,columns:Oi(),keyOf:({seq:s})=>String(s),empty:o(`There are no undelivered notifications.
没有未送达的通知。`)})})]})}V(["expired","已过期"]);function ji(){let e={job:o(`Job
作业`),labels:o(`Labels
标签`),...!Ie({to:"administer"})&&{node:o(`Node
节点`)}},[n,r]=v("job");return t(b,{children:[t(ne,{name:"kind",label:o(`Silence by
静音范围`),options:Object.entries(e),onChange:s=>r(s.currentTarget.value)}),t(J,{name:n,label:e[n]??"",required:!0,autofocus:!0,placeholder:n==="labels"?"team=data, tier=batch":void 0},n),n!=="node"&&t(At,{})]})}var Di=e=>({namespace:G(e,"namespace").trim(),job:G(e,"job").trim(),labels:Xe(e,"labels"),node:G(e,"node").trim()}),Ii=()=>({verb:o(`Create a silence
创建静音`),icon:"plus",body:t(b,{children:[t(ji,{}),t(Yr,{})]}),targets:[{name:"",requires:{to:"operate"},perform:e=>O("POST","/v1/silences",{...Di(e),...es(e)})}]}),Ji=()=>[{title:o(`Subject
对象`),cell:e=>t("strong",{children:t($,{text:ts(e)})})},{title:o(`State
状态`),width:110,show:"minor",cell:({ended:e})=>t(S,{state:e?"expired":"muted"})},{title:o(`Ends
结束时间`),width:180,cell:e=>t(_,{at:e.ends_at})},{title:o(`Reason
原因`),cell:({reason:e})=>t($,{text:e})},{title:o(`By
操作者`),width:130,show:"minor",cell:({by:e})=>t($,{text:e})},{title:o(`Held back
已拦截`),width:100,show:"minor",cell:({suppressed:e})=>j(e)},{...Ve(e=>e.ended?[]:[{...ns(e),verb:o(`Expire
结束`)}]),width:100}];function Mi(){let e=x("ended")!=="",n=ae("/v1/silences",{...qe(),ended:e},{on:["audit","notification"],every:1e4});return t(I,{title:o(`Silences
静音`),actions:t(F,{action:Ii()}),children:[t("p",{class:"description",children:o(`A silence holds back alerts for everyone. A problem that remains when it ends is reported then.
静音期间，告警对所有人暂停发送。结束时仍存在的问题届时会发出通知。`)}),t(it,{children:t(Ce,{label:o(`Show expired silences
显示已过期的静音`),checked:e,onChange:()=>re(pt({ended:e?null:1}))})}),t(xe,{label:o(`Silences
静音`),list:n,columns:Ji(),keyOf:({id:r})=>r,empty:o(`There are no silences.
没有静音。`)})]})}function Pn({label:e,text:n,onChange:r,diagnostics:s,reveal:a}){let i=te(null),[l,c]=v(),m=te({label:e,text:n,onChange:r});m.current={label:e,text:n,onChange:r},oe(()=>{let d;return import("./codeview-PCMP7Q2K.js").then(({CodeView:u})=>{let{label:h,text:f,onChange:y}=m.current,g=y&&(k=>m.current.onChange?.(k));i.current&&c(d=new u(i.current,h,f,g))},()=>c("failed")),()=>d?.destroy()},[]);let p=l==="failed"?void 0:l;return be(()=>p?.setText(n),[p,n]),oe(()=>p?.mark(s??[]),[p,s]),oe(()=>a&&p?.reveal(a),[p,a]),t(b,{children:[!l&&t(we,{}),l==="failed"&&t(w,{tone:"bad",children:o(`This part of the page could not be loaded. Reload it.
页面的这一部分加载失败，请刷新页面。`)}),t("div",{class:"editor",ref:i,hidden:!p})]})}function cs(e){let[n,r]=e,s=n===255&&r===254?"utf-16le":n===254&&r===255?"utf-16be":"utf-8";try{let a=new TextDecoder(s,{fatal:!0}).decode(e);return a.includes("\0")?void 0:a.replace(/\r\n?/g,`
`)}catch{return}}function ms(e){let n=new Map,r=0;return e.split(/\r?\n/).forEach((s,a)=>{let[,i,l=""]=/^\s*([^\s=]+)\s*=\s?(.*)$/s.exec(s)??[];i?n.set(i,l):s.trim()&&(r||=a+1)}),{values:Object.fromEntries(n),bad:r}}async function Ln(e){if(e.size>16777216)throw new ce(o(`{name} is larger than 16 MiB.
{name} 超过 16 MiB。`,{name:e.name}));let n=cs(new Uint8Array(await e.arrayBuffer()));if(n===void 0)throw new ce(o(`{name} is not a UTF-8 text file. Save it as UTF-8 and open it again.
{name} 不是 UTF-8 文本。请另存为 UTF-8 后重新打开。`,{name:e.name}));return n}V(["off","已关闭"]);var zi={crontab:"crontab",systemd:"systemd",dkron:"Dkron",nomad:"Nomad","xxl-job":"XXL-JOB",cronicle:"Cronicle",kubernetes:"Kubernetes"},Wi=e=>e==="crontab"||e==="systemd",ds="*";async function qi(e,n){let r=["format","node","timezone","user","smtp","kind","cron"],{format:s="",node:a,...i}=Object.fromEntries(r.map(u=>[u,G(e,u).trim()])),l=G(e,"text"),c=l.trim()?[...n,{name:s,text:l}]:n,m=a===ds?{anywhere:!0}:{node:a},{parts:p,notes:d}=await O("POST","/v1/import",{format:s,files:c,...m,...i});if(p.length>1)throw new ce(o(`These jobs do not fit into one file. Import fewer, or use rota import --out.
这些作业无法放入一个文件。请分批导入，或使用 rota import --out。`));return{name:`${s}.hcl`,text:p[0]??"",notes:d}}function Vi(){let[e,n]=v(""),r=T(L("/v1/nodes",{q:e.trim()})).data,s=(r?.items??[]).filter(({status:l})=>l!=="left").map(({name:l})=>[l,l]),[a,i]=v(!1);return r?.next_page_token&&!a&&i(!0),t(b,{children:[a&&t(J,{label:o(`Filter by name
按名称筛选`),type:"search",value:e,onInput:l=>n(l.currentTarget.value)}),t(ne,{name:"node",label:o(`Node
节点`),options:[...s,[ds,o(`Any node
任意节点`)]]},s.join())]})}function Hi({format:e}){return t(b,{children:[Wi(e)&&t(Vi,{}),t(J,{label:o(`Time zone
时区`),name:"timezone",placeholder:"UTC"}),t(J,{label:o(`Default user
用户（条目未指定时）`),name:"user"}),t(J,{label:o(`Mail server
邮件服务器`),name:"smtp",placeholder:"localhost:25"}),e==="crontab"&&t(b,{children:[t(ne,{name:"kind",label:o(`Crontab type
crontab 类型`),options:[["",o(`Detect automatically
按内容判断`)],["user",o(`User crontab
用户 crontab`)],["system",o(`System crontab
系统 crontab`)],["anacron","anacron"]]}),t(ne,{name:"cron",label:o(`Cron implementation
cron 程序`),options:[["",o(`Unknown
未知`)],["debian","Debian"],["cronie","cronie"]]})]})]})}function ps({onImported:e,onClose:n}){let[r,s]=v("crontab"),[a,i]=v([]),[l,c]=v(!1),[m,p]=v({}),d=te(null),u=g=>p({error:U(g).message}),h=g=>{p({}),Promise.all(Array.from(g??[],async k=>({name:k.name,text:await Ln(k)}))).then(k=>i(N=>[...N.filter(({name:M})=>!k.some(Z=>Z.name===M)),...k]),u)},f=g=>{g.dataTransfer?.types.includes("Files")&&(g.preventDefault(),g.type==="drop"&&h(g.dataTransfer.files))},y=g=>{g.preventDefault(),p({busy:!0}),qi(new FormData(g.currentTarget),a).then(e).then(n,u)};return t(mn,{wide:!0,title:o(`Import from another scheduler
从其他调度器导入`),onClose:n,children:t("form",{class:"import",onSubmit:y,onDragOver:f,onDrop:f,children:[t("div",{class:"options",children:[t(ne,{name:"format",label:o(`Format
格式`),options:Object.entries(zi),value:r,onChange:g=>s(g.currentTarget.value)}),t(Hi,{format:r})]}),t("label",{class:"field",children:[o(`Paste the text, or drop files here
粘贴文本，或将文件拖到此处`),t("textarea",{name:"text",class:"mono",wrap:"off",spellcheck:!1,onInput:g=>c(g.currentTarget.value.trim()!=="")})]}),a.length>0&&t("div",{class:"targets",children:[a.map(({name:g})=>t("span",{class:"tag",children:g},g)),t("button",{type:"button",class:"link",onClick:()=>i([]),children:o(`Remove the files
移除文件`)})]}),m.error&&t(w,{tone:"bad",children:m.error}),t("div",{class:"ends",children:[t("button",{type:"button",onClick:()=>d.current?.click(),children:o(`Open a file
打开文件`)}),t("input",{type:"file",multiple:!0,hidden:!0,ref:d,onChange:({currentTarget:g})=>{h(g.files),g.value=""}}),t("button",{type:"submit",class:"primary",disabled:m.busy===!0||!l&&a.length===0,children:o(`Open in the editor
放入编辑器`)})]})]})})}V(["leader","主节点"]);var Ui=400,Gi=1e3;async function Qi({name:e,text:n,variables:r,shadow:s},a){let{values:i,bad:l}=ms(r);if(l)throw new ce(o(`Line {n} of the variables must have the form NAME=VALUE.
变量的第 {n} 行不是 NAME=VALUE 格式。`,{n:l}),400);return O("POST",L("/v1/plan",{namespace:a,with_body:!0}),{files:[{name:e,text:n}],variables:i,shadow:s})}function Rn({name:e,text:n,variables:r,shadow:s},a){let[i,l]=v({answered:""}),[c,m]=v(0),p=te({busy:!1,missed:!1,took:0});oe(()=>{let u=0,h=()=>{u=0,m(f=>f+1)};return Pr(()=>({on:["job","pool","leader"]}),()=>u||=setTimeout(h,Math.max(Gi,$r(p.current.took))))},[]),oe(()=>{if(!i.error||!pn(i.error))return;let u=setTimeout(()=>m(h=>h+1),Ct);return()=>clearTimeout(u)},[i]);let d=JSON.stringify([e,n,r,s,a]);return oe(()=>{let u=p.current,f=setTimeout(()=>{if(u.missed=u.busy)return;u.busy=!0;let y=performance.now();Qi({name:e,text:n,variables:r,shadow:s},a).then(g=>l({answered:d,plan:g}),g=>l({answered:d,error:U(g)})).finally(()=>{u.busy=!1,u.took=performance.now()-y,u.missed&&m(g=>g+1)})},Ui);return()=>clearTimeout(f)},[d,e,n,r,s,a,c]),{...i,request:d}}var et=100,zt=({jobs:e,pools:n=[],receivers:r=[],declared:s=[]})=>e.some(a=>a.action!=="none")||[...n,...r,...s].some(({changed:a})=>a),An=({created:e,changed:n})=>e?"create":n?"update":"none",Nn=({of:e})=>e.length>et?t(B,{children:o(`and {n} more
另有 {n} 项`,{n:e.length-et})}):null;function us({of:e=[]}){return t(b,{children:e.slice(0,et).map(n=>t(w,{tone:"warn",children:n},n))})}function fs({error:e,onReveal:n}){return e.diagnostics.length===0?t(w,{tone:"bad",children:e.message}):t(b,{children:[e.diagnostics.slice(0,et).map((r,s)=>t(w,{tone:"bad",children:[r.line>0&&t("button",{class:"link place",onClick:()=>n(r),children:[r.file,":",r.line,":",r.column]})," ",t("strong",{lang:"en",children:r.summary}),t("p",{lang:"en",children:r.detail})]},s)),t(Nn,{of:e.diagnostics})]})}function Xi({change:e}){let n=r=>t(_,{at:r,zone:e.timezone});return t(se,{rows:[[o(`Last run
上次运行`),n(e.last_run)],[o(`Next run before the change
变更前的下次运行`),n(e.old_next)],[o(`Next run after the change
变更后的下次运行`),n(e.new_next)]]})}function Zi({job:e,zone:n}){return t("section",{class:"planned",children:[t("h3",{children:[t(S,{state:e.action})," ",t(st,{id:C(e.job)}),e.paused&&t(S,{state:"paused"}),e.shadow&&t(S,{state:"shadow"})]}),!!e.changes?.length&&t(un,{changes:e.changes}),e.time_change&&t(Xi,{change:e.time_change}),!!e.next?.length&&t("small",{children:o(`Due next
即将触发`)}),!!e.next?.length&&t("ol",{"aria-label":o(`Due next
即将触发`),children:e.next.map(r=>t("li",{children:t(_,{at:r,zone:n})},r))})]})}function hs({of:e=[]}){return t(b,{children:e.slice(0,et).map(n=>t("section",{class:"planned",children:[t("h3",{children:[t(S,{state:An(n)})," ",o(`Receiver {name}, {kind}
接收方 {name}（{kind}）`,{name:C(n),kind:n.kind})]}),n.attributes&&t("small",{children:n.attributes.join(", ")})]},C(n)))})}function gs({of:e=[]}){return t(b,{children:e.slice(0,et).map(({kind:n,namespace:r,name:s="",...a})=>t("section",{class:"planned",children:t("h3",{children:[t(S,{state:An(a)})," ",n==="calendar"?o(`Calendar {name}
日历 {name}`,{name:C({namespace:r,name:s})}):n==="executor_app"?o(`Executor app {name}
执行器应用 {name}`,{name:C({namespace:r,name:s})}):o(`Defaults for namespace {namespace}
命名空间 {namespace} 的默认值`,{namespace:r})]})},`${n} ${r}/${s}`))})}function bs({of:e}){return t("section",{class:"planned notes",children:[t("h3",{children:o(`Import notes
导入说明`)}),e.length===0&&t("p",{class:"muted",children:o(`Everything was converted.
所有内容均已转换。`)}),e.slice(0,et).map(({file:n,line:r,level:s,message:a},i)=>t("p",{children:[t(S,{state:s})," ",t("span",{class:"mono",children:r?`${n}:${r}`:n})," ",t("span",{lang:"en",children:a})]},i)),t(Nn,{of:e})]})}function $n({plan:e}){let n=({job:s})=>e.apply?.jobs?.find(({namespace:a,name:i})=>a===s.namespace&&i===s.name)?.schedules?.find(a=>a.timezone)?.timezone,r=e.jobs.toSorted((s,a)=>+(s.action==="none")-+(a.action==="none"));return t(b,{children:[t(us,{of:e.warnings}),e.pools?.map(s=>t("section",{class:"planned",children:t("h3",{children:[t(S,{state:An(s)})," ",o(`Pool {name}, limit {n}
资源池 {name}，上限 {n}`,{name:s.name,n:s.limit})]})},s.name)),t(hs,{of:e.receivers}),t(gs,{of:e.declared}),r.slice(0,et).map(s=>t(Zi,{job:s,zone:n(s)},C(s.job))),t(Nn,{of:r}),!zt(e)&&t(B,{children:o(`Nothing would change.
没有任何变更。`)})]})}function ys({answer:e}){return t("div",{class:"saved",role:"status",children:[t(w,{tone:"info",children:o(`Saved.
已保存。`)}),t(us,{of:e.warnings}),t(hs,{of:e.receivers}),t(gs,{of:e.declared}),e.items.slice(0,et).map(n=>t("section",{class:"planned",children:t("h3",{children:[t(S,{state:An(n)})," ",t(wn,{id:C(n.job)}),n.shadow&&t(S,{state:"shadow"}),t("span",{class:"muted",children:o(`Version {version}
版本 {version}`,{version:String(n.version)})})]})},C(n.job))),t(Nn,{of:e.items})]})}var yo="(form)";async function wo(e,n){let r=await O("GET",H(e,"",{version:n}));return r.inherits_notify&&r.spec&&(r.spec.notify=r.spec.notify?.filter(({task:s})=>s)),r}async function En({apply:e},n){try{return await O("PUT","/v1/jobs",{...e,expect:n.length>0?n:void 0})}catch(r){if(!U(r).message.includes('unknown field "expect"'))throw r;return O("PUT","/v1/jobs",e)}}var vo=async e=>(await O("POST","/v1/print",{job:e})).text??"";function ws(e,n){let r=`${e} ${n}`,[s,a]=v({});return oe(()=>{if(!n)return;let i=!1;return wo(e,n).then(({spec:l={}})=>vo(l)).then(l=>i||a({data:l,of:r}),l=>i||a({error:U(l),of:r})),()=>{i=!0}},[e,n,r]),s.of===r?s:{}}function On(e){let n=e?H(e,"/versions"):null,{data:r,of:s}=T(n,{on:["job"],job:e});return s===n&&r?.items||[]}var ko=e=>e.replace(/^([\da-f]{12})[\da-f]{28,52}(?=-dirty$|$)/,"$1");function Fn({versions:e,form:n}){let{file:r="",commit:s}=e.find(a=>a.commit)??e[0]??{};return s?t(w,{tone:"warn",children:o(`This job comes from Git ({file}, commit {commit}). Change it there: the next apply from Git undoes a change that is made here.
此作业来自 Git（{file}，提交 {commit}）。请在 Git 中修改：下次从 Git 应用时，在此处所做的更改会被覆盖。`,{file:r,commit:ko(s)})}):!n||!r||r===yo?null:t(w,{tone:"info",children:o(`This job was applied from {file}. The form keeps all settings, but not the comments and variables of that file.
此作业应用自 {file}。表单会保留所有设置，但不保留该文件中的注释和变量。`,{file:r})})}var Ki=`job "hello" {
  schedule {
    cron     = "30 2 * * *"
    timezone = "Europe/Berlin"
  }

  task "greet" {
    driver  = "shell"
    command = "echo hello from $ROTA_NODE"
  }
}
`;function vs({original:e,version:n,namespace:r}){let s=`draft ${x("job")}`,[a,i]=v(()=>({...nn("sessionStorage",s)})),[l,c]=v({}),[m,p]=v(),[d,u]=v(),[h,f]=v(!1),y=te(null),g={...e,...a},{plan:k,error:N,request:M,answered:Z}=Rn(g,r),ue=Z===M,ie=l.saved?.request===M?l.saved.answer:void 0;be(()=>vt("sessionStorage",s,ie?void 0:a),[s,a,ie]);let $e=R=>{i(K=>({...K,...R,base:K.base??(R.text===void 0?void 0:n)})),c(K=>({...K,saved:void 0})),p(void 0)},Ue=R=>c({error:U(R).message}),le=Ie({to:"apply"}),wt=ue&&k!==void 0&&zt(k)&&!l.busy&&!ie,Mt=async()=>{if(!k)return;c({busy:!0});let R=n===void 0?[]:k.jobs.filter(({job:me})=>C(me)===x("job")),K=await En(k,R.map(({job:me,action:Ge})=>({job:me,version:Ge==="create"?0:n??0})));c({saved:{request:M,answer:K}}),i(me=>({...me,base:K.items.find(({job:Ge})=>C(Ge)===x("job"))?.version??me.base})),an()},Zt=R=>{let K=R.files?.[0];K&&Ln(K).then(me=>$e({name:K.name,text:me,notes:void 0}),me=>p(U(me).message)),R.value=""},Kt=t(b,{children:[g.text!==e.text&&!ie&&t("button",{onClick:()=>i({}),children:o(`Discard changes
放弃修改`)}),t("button",{onClick:()=>y.current?.click(),children:o(`Open a file
打开文件`)}),t("button",{"aria-disabled":le!=="",title:le||void 0,onClick:()=>f(!le),children:o(`Import
导入`)}),h&&t(ps,{onImported:$e,onClose:()=>f(!1)}),t("input",{type:"file",hidden:!0,ref:y,onChange:R=>Zt(R.currentTarget)})]}),ao=t(b,{children:[t("label",{class:"shadow-mode",title:o(`New jobs record their scheduled times, but start no runs until you release them.
新作业只记录计划时间，转为正式之前不启动运行。`),children:[t("input",{type:"checkbox",checked:g.shadow??!1,onChange:R=>$e({shadow:R.currentTarget.checked})}),o(`Shadow mode
影子模式`)]}),t(dn,{class:"primary save",off:!wt,denied:le,onClick:()=>{Mt().catch(Ue)},children:o(`Save
保存`)})]});return t("div",{class:"columns workbench",children:[t(P,{title:g.name,actions:Kt,children:[t(Pn,{label:o(`Job file
作业文件`),text:g.text,onChange:R=>$e({text:R}),diagnostics:ue?N?.diagnostics.filter(({file:R})=>R===g.name):void 0,reveal:d}),t("div",{class:"card-foot",children:[t("label",{class:"field",children:[o(`Namespace
命名空间`),t("input",{value:x("ns"),placeholder:r,onInput:R=>Oe({ns:R.currentTarget.value})})]}),t("label",{class:"field",children:[o(`Variables
变量`),t("textarea",{rows:1,placeholder:"NAME=VALUE",value:g.variables,onInput:R=>$e({variables:R.currentTarget.value})})]})]})]}),t(P,{title:o(`Planned changes
保存后的效果`),actions:ao,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":o(`Planned changes
保存后的效果`),"aria-busy":!ue,children:[a.base!==void 0&&n!==void 0&&n>a.base&&t(w,{tone:"warn",children:o(`You started editing version {base}. Saving will replace version {version}, which was applied after that.
您的修改基于版本 {base}。保存将覆盖此后应用的版本 {version}。`,{base:String(a.base),version:String(n)})}),lo.value&&t(w,{tone:"warn",children:lo.value}),l.error&&t(w,{tone:"bad",children:l.error}),m&&t(w,{tone:"bad",children:m}),ie&&t(ys,{answer:ie}),le&&t(w,{tone:"info",children:le}),N&&!le&&t(fs,{error:N,onReveal:R=>u({...R})}),a.notes&&t(bs,{of:a.notes}),k&&!ie&&t($n,{plan:k})]})})]})}var Yi=({form:e,text:n,verified:r})=>e==="json"||!r&&/\b(var|local)[.[]|\bfile\(/.test(n);function el({job:e,source:n,namespace:r}){let s=Yi(n)&&x("form")!=="hcl",a=ws(e,s?n.version:0),{name:i}=Qe(e);return t(b,{children:[s&&n.form==="hcl"&&t(w,{tone:"info",children:[o(`The job's file uses variables or other files, so the editor shows their values.
此作业的文件使用了变量或其他文件，因此编辑器显示的是它们的值。`)," ",t("a",{href:D({form:"hcl"}),children:o(`Edit the original source
编辑应用时的原文`)})]}),t(z,{of:s?a:{data:n.text},children:l=>t(vs,{version:n.version,original:{name:`${i}.${s?"hcl":n.form}`,text:l,variables:""},namespace:r})})]})}function tl(){let e=x("job"),n=e?H(e,"/source"):null,r=T(n,{on:["job"],job:e}),s=On(e),a=x("ns").trim()||(e?Qe(e).namespace:cn()),i=t("a",{class:"button",href:L("/ui/edit",{job:e}),children:o(`Use the form
使用表单`)});return t(I,{title:o(`Apply
应用`),actions:i,fill:!0,children:[t(Fn,{versions:s}),gt.value?e?t(z,{of:r.error||r.of===n?r:{},children:l=>t(el,{job:e,source:l,namespace:a},[gt.value,e].join())}):t(vs,{original:{name:"jobs.hcl",text:Ki,variables:""},namespace:a},gt.value):t(we,{})]})}function xo({of:{principal:e,kind:n,claimed:r,address:s}}){let a=[e&&A(n),r&&o(`name not verified
名称未经验证`),s].filter(Boolean).join(" · ");return t("span",{title:`${e??A(n)} · ${a}`,children:[e??A(n)," ",t("small",{children:a})]})}var nl=()=>[{title:o(`Time
时间`),width:ee,cell:e=>t(_,{at:e.time})},{title:o(`Change
操作`),width:160,cell:e=>A(e.command)},{title:o(`Subject
对象`),cell:({subject:e})=>t($,{text:e})},{title:o(`By
操作者`),cell:e=>t(xo,{of:e})}];function ol(){let e={subject:x("subject").trim(),principal:x("principal").trim()},n=ae("/v1/audit",e,{on:["audit"]});return t(I,{title:o(`Audit
审计`),fill:!0,children:[t(Le,{children:[t(Ke,{name:"subject",label:o(`Filter by subject
按对象筛选`),main:!0}),t(Ke,{name:"principal",label:o(`Exact user
操作者（全名）`)})]}),t(Rt,{list:n,label:o(`Audit
审计`),columns:nl(),keyOf:({seq:r})=>String(r),empty:o(`No change matches the filter.
没有符合条件的操作。`)})]})}var rl=.85;function Re({used:e,limit:n,text:r}){let s=n>0?Math.min(e/n,1):0;return t("span",{class:"meter",children:[t("span",{class:"track",children:t("span",{class:s>=rl?"warn":"busy",style:{width:`${s*100}%`}})}),r??`${j(e)} / ${j(n)}`]})}function Wt(e){let n=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4),r=e/1024**n;return`${r.toFixed(n>0&&r<10?1:0)} ${["B","KiB","MiB","GiB","TiB"][n]??""}`}var To=(e=0)=>`${Math.round(e*100)}%`,sl=e=>`${e.days?.join(",")??""} ${[e.from,e.to].join("–")} ${e.timezone??"UTC"}: ${o(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min,max:e.max})}`;function al({steps:e}){return t("span",{class:"spaced",children:e.map(({request:n,state:r,name:s,error:a})=>t("span",{title:a,children:t(S,{state:r,children:[s,A(r),a].filter(Boolean).join(" · ")})},n))})}var il=()=>[{title:o(`Time
时间`),width:ee,cell:({at:e})=>t(_,{at:e})},{title:o(`Decision
决策`),width:190,cell:({kind:e,nodes:n,want:r})=>`${e==="up"?o(`Scale up
扩容`):o(`Scale down
缩容`)} ${n} → ${r}`},{title:o(`Load
负载`),width:80,show:"minor",cell:({load:e})=>To(e)},{title:o(`Reason
原因`),cell:({reason:e})=>t($,{text:e})},{title:o(`Steps
步骤`),cell:al}];function ll({events:e}){let n=e.flatMap(({steps:r})=>r.flatMap(({state:s,request:a})=>s==="missing"?a:[])).join(", ");return n===""?null:t(w,{tone:"bad",children:[o(`Scaling up is suspended, because the machines of {requests} have not joined. Terminate them at the provider, then run:
已停止购买：{requests} 的机器未加入。请先在提供方释放它们，然后执行：`,{requests:n})," ",t("code",{children:"rota autoscale resume"})]})}function cl({settings:e}){let n=T("/v1/nodes/summary",{on:["node","run"],every:5e3}).data,r=s=>n?n.servers[s]+n.workers[s]:0;return t("div",{class:"card padded",children:t(se,{rows:[[o(`Provider
提供方`),e.provider?A(e.provider):o(`off
已关闭`)],[o(`Nodes ready
就绪节点`),n&&String(r("ready_for_jobs"))],[o(`Load
负载`),n&&t(Re,{used:r("load"),limit:r("capacity")})],[o(`Limits
范围`),e.provider&&o(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min??0,max:e.max??0})],[o(`Limits by time of day
分时段范围`),e.hours?.map(sl).join(" · ")],[o(`New nodes per hour
每小时最多新增`),e.max_per_hour],[o(`Managed join tokens
所管理工作节点的加入令牌`),e.worker_tokens?.join(", ")],[o(`Scale up above
扩容阈值`),e.provider&&To(e.scale_up_at)],[o(`Scale down below
缩容阈值`),e.provider&&To(e.scale_down_at)],[o(`Window
观察窗口`),e.provider&&Ye(e.window)],[o(`Scale-up cooldown
扩容冷却`),e.provider&&Ye(e.up_cooldown)],[o(`Scale-down cooldown
缩容冷却`),e.provider&&Ye(e.down_cooldown)]]})})}function ml(){let e=T("/v1/autoscale",{on:["node","audit"],every:5e3});return t(I,{title:o(`Autoscaling
自动伸缩`),children:t(z,{of:e,children:({settings:n,events:r})=>t(b,{children:[t(ll,{events:r}),t(_e,{of:e.data}),t(cl,{settings:n}),t(P,{title:o(`Decisions
决策`),children:n.provider||r.length>0?t(W,{label:o(`Decisions
决策`),columns:il(),rows:r,keyOf:({index:s})=>String(s),empty:o(`None yet.
暂无。`)}):t(B,{children:[t("p",{children:o(`Autoscaling is off. An admin can turn it on with:
自动伸缩未开启。管理员可用以下命令开启：`)}),t("code",{children:"rota autoscale set --help"})]})})]})})})}V(["off","已关闭"]);var Co=["30 2 * * *","*/15 9-17 * * MON-FRI","0 6 1 * *","@weekly"],dl=["UTC",...Intl.supportedValuesOf("timeZone")];function pl({dst:e}){if(!e)return null;let n=e==="gap"?o(`The clock change skips this time, so the job runs right after the change.
该时间被时钟跳过，因此在其后立即运行。`):o(`This time occurs twice because of the clock change.
该时间会出现两次。`);return t("span",{class:"spaced",title:n,children:[t(S,{state:"late",children:A(e)}),n]})}var ul=e=>[{title:o(`Due
计划时间`),width:ee,cell:({time:n})=>t(_,{at:n,zone:e})},{title:e,width:230,show:"minor",cell:({time:n})=>t("span",{class:"mono local",children:n})},{title:o(`From now
距现在`),width:130,cell:({time:n})=>t(_t,{at:n})},{title:o(`Daylight saving
夏令时`),cell:pl}];function _o({name:e,label:n,placeholder:r,list:s}){return t("label",{class:"field",children:[n,t("input",{name:e,class:e==="expr"?"mono":"","data-key":e==="expr"?"/":void 0,list:s,value:x(e),placeholder:r,spellcheck:!1,autocomplete:"off",onInput:a=>Oe({[e]:a.currentTarget.value})})]})}function fl(){let e=x("expr").trim()||Co[0],n=x("tz").trim()||"UTC",r=T(L("/v1/cron",{expr:e,tz:n,after:x("after").trim(),lang:de.value}),{every:1e4});return t(I,{title:o(`Cron
Cron`),zone:Q(void 0,n),children:[t("div",{class:"card padded cron",children:[t(_o,{name:"expr",label:o(`Expression
表达式`),placeholder:Co[0]??""}),t(_o,{name:"tz",label:o(`Time zone
时区`),placeholder:n,list:"zones"}),t(_o,{name:"after",label:o(`After
之后`),placeholder:"2027-03-27T00:00:00Z"}),t("datalist",{id:"zones",children:dl.map(s=>t("option",{value:s},s))}),t("p",{class:"spaced",children:[t("span",{class:"muted",children:o(`Minute, hour, day of month, month, day of week; or with seconds first. Try:
依次为分、时、日、月、星期，最前面可加秒。例如：`)}),Co.map(s=>t("a",{class:"tag mono",href:D({expr:s}),children:s},s))]})]}),t(z,{of:r,children:({words:s,timezone:a,times:i})=>t(P,{title:s,class:"cron-times",children:t(W,{label:o(`Due times
计划时间`),columns:ul(a),rows:i,keyOf:({time:l})=>l,empty:o(`This expression has no future times.
不会再触发。`)})})})]})}V(["leader","主节点"]);function hl({from:e,until:n,restarted:r}){let s=he(E(n)-E(e)),a=r?o(`for at most {duration}; nodes were down
最多持续{duration}，期间节点停机`,{duration:s}):o(`for {duration}
持续{duration}`,{duration:s});return{id:`outage ${e??""}`,at:E(e),kind:"leader",state:"no_leader",subject:"",detail:a}}var So=[["leader","leader_elected,leader_transferred"],["node","node_joined,node_lost,node_stopped,node_back,node_left,agent_restarted,agent_crashed,version_changed"],["problem","problem_started,problem_ended"],["cluster","format_raised,clock_set,backup_restored"]];function gl({from:e,to:n,problem:r,text:s,kind:a},i){return i==="problem"?`${A(r??"")}: ${s}`:a==="agent_crashed"?o(`Restarted after a crash, a kill or a power cut
在崩溃、被强制终止或断电后重新启动`):e?n?`${e} → ${n}`:a==="backup_restored"?o(`Backup of {from}
{from} 的备份`,{from:e}):o(`Previously {from}
此前为 {from}`,{from:e}):""}function bl(e){let{seq:n,at:r,kind:s,node:a="",namespace:i,job:l,more:c=0,more_nodes:m=[]}=e,p=So.find(([,h])=>h.split(",").includes(s))?.[0]??"cluster",d=c>0&&o(`Other workers: {more} ({names})
另有 {more} 个工作节点（{names}）`,{more:c,names:m.join(", ")+(c>m.length?", …":"")}),u=[gl(e,p),d].filter(Boolean).join(" · ");return{id:`history ${n}`,at:E(r),kind:p,state:s,subject:a,detail:u,job:i&&l?C({namespace:i,job:l}):void 0}}var yl=()=>[{title:o(`Time
时间`),width:ee,cell:({at:e,job:n})=>t(_,{at:e,job:n})},{title:o(`Kind
类型`),width:110,show:"minor",cell:({kind:e})=>A(e)},{title:o(`Event
事件`),width:170,cell:({state:e})=>t(S,{state:e})},{title:o(`Subject
对象`),share:16,cell:({subject:e,job:n})=>n?t(ve,{id:n}):e?t(at,{names:[e]}):t(ge,{})},{title:o(`Details
详情`),cell:({subject:e,job:n,detail:r})=>t($,{text:[n&&e,r].filter(Boolean).join(" · "),job:n})},{title:o(`Run
运行`),width:134,show:"minor",cell:({run:e})=>t(Y,{id:e})}],wl="draining,maintenance,standby,faulty";function vl(){let e=So.find(([d])=>d===x("kind"))?.[1],n=T(L("/v1/cluster-events",{kinds:e,per_page:1e3}),{on:["leader","node"],every:5e3}),r=T("/v1/outages",{on:["leader"],every:1e4}),s=T("/v1/nodes?role=server&per_page=1000",{on:["node"]}),a=T(`/v1/nodes?role=worker&state=${wl}&per_page=1000`,{on:["node"]}),i=T("/v1/notifications?namespace=*&per_page=1000",{on:["notification"]}),l=[n,r,s,a,i],[c]=[n.data,r.data,i.data].sort((d,u)=>E(u?.incomplete?.complete_from)-E(d?.incomplete?.complete_from)),m=[...n.data?.items.map(bl)??[],...Tr.value,...r.data?.items.map(hl)??[],...[s,a].flatMap(({data:d})=>d?.items??[]).filter(d=>_r(d.set_status,d)).map(d=>Cr(d,d.set_status)),...i.data?.items.map(d=>Sr(d))??[]],p=[...new Map(m.map(d=>[d.id,d])).values()].filter(({kind:d})=>!x("kind")||d===x("kind")).sort((d,u)=>u.at-d.at);return t(I,{title:o(`Events
事件`),fill:!0,children:[t(Le,{children:[t(Be,{name:"kind",label:o(`Kind
类型`),all:o(`Any kind
所有类型`),words:[...So.map(([d])=>d),"notification"]}),t("span",{class:"muted",children:o(`Delivered notifications and earlier drains appear only if this tab has seen them.
已送达的通知和较早的排空操作仅在本标签页观察到时才会显示。`)})]}),t(ye,{of:l.find(({error:d})=>d)??{}}),t(_e,{of:c}),t(W,{main:!0,label:o(`Events
事件`),columns:yl(),rows:l.every(({data:d,error:u})=>d??u)?p:void 0,keyOf:({id:d})=>d,empty:o(`There are no events.
没有事件。`)})]})}function jn({namespace:e,name:n}){let r=C({namespace:e,name:n});return t("a",{class:"name",href:L("/ui/executors",{ns:e,app:n}),title:r,children:t(st,{id:r})})}var kl=e=>({verb:o(`Delete
删除`),dangerous:!0,body:t("p",{children:o(`The app's executors can no longer register. An app cannot be deleted while a job or a run calls it.
该应用的执行器将无法再注册。仍被作业或运行调用的应用不能删除。`)}),targets:[{name:X(C(e)),requires:{to:"administer"},perform:()=>O("DELETE",L(`/v1/executor-apps/${encodeURIComponent(e.name)}`,{namespace:e.namespace}))}]});function xl({app:e}){return e.token_missing?t(S,{state:"missing",children:o(`token missing
缺少令牌`)}):e.executors>0?t(S,{state:"ok"}):t(S,{state:"degraded",children:o(`no executor
没有执行器`)})}var Tl=()=>[{title:o(`App
应用`),cell:e=>t(jn,{...e})},{title:o(`State
状态`),width:150,cell:e=>t(xl,{app:e})},{title:o(`Executors
执行器`),width:100,cell:e=>j(e.executors)},{title:o(`Running
运行中`),width:90,show:"minor",cell:e=>j(e.running)},{title:o(`Networks
网段`),show:"minor",cell:e=>t($,{text:e.networks.join(", ")})},{title:o(`Token secret
令牌所在的机密`),show:"minor",cell:e=>t($,{text:e.token_secret})},{...Ve(e=>[kl(e)]),width:90}],Cl=()=>[{title:o(`Address
地址`),cell:({address:e})=>t($,{text:e})},{title:o(`Running
运行中`),width:90,cell:({running:e})=>j(e)},{title:o(`App
应用`),cell:({namespace:e,app:n})=>t(jn,{namespace:e,name:n})},{title:o(`Registered
注册时间`),width:ee,cell:e=>t(_,{at:e.registered_at})}];function _l(){return t(B,{children:[t("p",{children:o(`There are no executor apps. To connect an application:
没有执行器应用。接入应用的步骤：`)}),t("p",{children:o(`1. Set xxl_job_listen on the servers, and store the app's access token as a secret.
1. 在服务器上设置 xxl_job_listen，并将应用的访问令牌保存为机密。`)}),t("p",{children:o(`2. As an admin, apply a job file with an executor_app block.
2. 以管理员身份应用包含 executor_app 块的作业文件。`)}),t("p",{children:o(`3. Set the application's XXL-JOB admin address and token, and restart it.
3. 修改应用的 XXL-JOB 调度中心地址和令牌，然后重启应用。`)})]})}function Sl(){let e={on:["audit"],every:3e3},n=ae("/v1/executor-apps",qe(),e),r=ae("/v1/executors",{...qe(),app:x("app")},e,"executors"),s=x("app")&&!n.data?.next_page_token&&n.rows?.filter(({name:a})=>a===x("app"));return t(I,{title:o(`Executors
执行器`),children:[t("p",{class:"description",children:o(`Executors are instances of your applications. They run the handlers of xxl-job tasks.
执行器是应用的实例，负责运行 xxl-job 任务的处理器（JobHandler）。`)}),t(it,{children:t(bn,{name:"app",label:o(`App
应用`)})}),n.data?.items.length===0&&!x("page")?t(_l,{}):t(b,{children:[t(xe,{label:o(`Executor apps
执行器应用`),list:s?{...n,rows:s}:n,columns:Tl(),keyOf:C,empty:o(`No app matches the filter.
没有符合条件的应用。`)}),t(P,{title:o(`Registered executors
已注册的执行器`),children:t(xe,{label:o(`Registered executors
已注册的执行器`),list:r,columns:Cl(),keyOf:({namespace:a,app:i,address:l})=>`${a}/${i} ${l}`,empty:o(`No executor is registered. If a server refused one, its log has the reason.
没有已注册的执行器。如果注册被拒绝，服务器的日志中有原因。`)})})]})]})}var ks=e=>/(?<!\$)\$\{/.test(e),xs=e=>/(?<!\$)\$\{expr\./.test(e),Ts=e=>e.split("${").join("$${"),Cs=e=>e.split("$${").join("${"),je=(e=[],n,r)=>e.map((s,a)=>a===n?{...s,...r}:s),De=(e=[],n)=>e.filter((r,s)=>s!==n),$t=(e=[],n,r)=>[...e.filter(s=>s!==n),...r?[n]:[]];function Dn(e,n=[]){let r=n.length+1;for(;n.some(({name:s})=>s===`${e}${r}`);)r++;return`${e}${r}`}function _s({tasks:e=[],notify:n=[]},r=""){let s=JSON.stringify([e,n]);return s.includes(`{tasks.${r}.`)||s.includes(`"tasks.${r}.`)}function Ss(e,n,r){let s=a=>a===""&&!n?r:a;return{...e,schedules:e.schedules?.map(a=>({...a,timezone:s(a.timezone)}))}}function Po(e,n,r){let s=e.tasks?.[n]?.name,a=l=>l===s?r:l,i=e.tasks?.map(l=>({...l,depends_on:l.depends_on&&[...new Set(l.depends_on.flatMap(c=>a(c)??e.tasks?.[n]?.depends_on??[]))],shards:l.shards&&{...l.shards,items_from:a(l.shards.items_from)}}));return{...e,tasks:r===void 0?De(i,n):je(i,n,{name:r}),output_from:a(e.output_from),notify:e.notify?.filter(({task:l})=>r!==void 0||l!==s).map(l=>({...l,task:a(l.task),params_from:a(l.params_from)}))}}var Pl={exec:{process:!0},shell:{process:!0,script:!0},podman:{process:!0,image:!0},http:{request:!0},"xxl-job":{handler:!0}},Et=e=>Pl[e||"exec"]??{};function Ps(e,n,r){let{process:s,script:a,image:i,request:l,handler:c}=Et(n);return{driver:n,command:s?e.command:void 0,args:s&&!a?e.args:void 0,env:s?e.env:void 0,user:s?e.user??r:void 0,shell:void 0,http:l?{url:""}:void 0,handler:c?{app:"",name:""}:void 0,shards:e.shards?.per_executor?void 0:e.shards,container:i?{image:""}:void 0}}var In=({handler:e,shards:n})=>n?.per_executor?"broadcast":e?.routing||"round_robin";function Ls({handler:e,shards:n},r){return r==="broadcast"?{handler:{...e,routing:void 0},shards:{...n,per_executor:!0}}:{handler:{...e,routing:r},shards:n?.per_executor?void 0:n}}function Rs({name:e,driver:n,command:r,http:s,container:a,handler:i}){return i?!e||!i.app||!i.name:!e||!(Et(n).process&&!a?r:s?.url??a?.image??!0)}function As(e,n){let r=new Set(n?.tasks?.map(({command:a})=>a)),s=({driver:a,command:i})=>Et(a).script&&i?.includes(`
`)&&!r.has(i)?i.replace(/\n?$/,`
`):i;return{...e,tasks:e.tasks?.map(a=>({...a,command:s(a)}))}}var Ns=e=>e.split(/[,，]/).map(n=>n.trim()).filter(Boolean);function $s({operator:e="=",value:n="",values:r=[]}){if(e!=="="&&e!=="in")return;let s=e==="in"?r:[n];return s.every(a=>Ns(a)[0]===a)?s:void 0}function Lo(e){let n=Ns(e);return n.length===1?{operator:void 0,value:n[0],values:void 0}:{operator:"in",value:void 0,values:n}}var Es=({overlap_by:e=[],schedules:n=[]},r="")=>e.includes(r)||n.some(({params:s={}})=>Object.hasOwn(s,r));function Ro({add:e=[],mute:n=[]},r,s){return e.includes(s)||r.includes(s)&&!n.includes(s)&&!n.includes("all")}function Os(e=[],n,r,s,a){let i=e.find(m=>m.name===n)??{name:n},l={...i,add:$t(i.add,s,!1),mute:$t(i.mute,s,!1)};return Ro(l,r,s)!==a&&l[a?"add":"mute"].push(s),(e.includes(i)?e.map(m=>m===i?l:m):[...e,l]).filter(({add:m,mute:p,after_failures:d})=>!!m?.length||!!p?.length||!!d)}function Fs(e,n){let r=new Map,s="job";for(let a of e.split(`
`).slice(0,Math.max(0,n))){let i=/^ {2}(\w+) (".*" )?\{$/.exec(a)?.[1];i&&(s=`${i} ${r.get(i)??0}`,r.set(i,(r.get(i)??0)+1))}return s}V(["off","已关闭"]);var qt=yr(0),Ao=hr([]);function q({label:e,value:n,onChange:r,error:s,hint:a=s,rows:i,wide:l,type:c="text",...m}){let p=tn(),d=s!==void 0;be(()=>{if(d)return qt.value++,()=>{qt.value--}},[d]);let u={...m,id:p,value:n??"",spellcheck:!1,autocomplete:"off",autocapitalize:"off","aria-invalid":d,"aria-describedby":a&&`${p}-hint`,onInput:h=>r(h.currentTarget.value)};return t("div",{class:l??i?"field wide":"field",children:[t("label",{for:p,children:e}),i?t("textarea",{...u,class:"mono",rows:Math.min(20,Math.max(i,u.value.split(`
`).length))}):t("input",{...u,type:c}),a&&t("small",{id:`${p}-hint`,children:a})]})}function He({value:e,onChange:n,hint:r,...s}){let a=e??"",[i]=v(ks(a)),[l]=v(xs(a)),c=br(Ao),m=s.rows??(a.includes(`
`)?1:void 0);if(!i)return t(q,{...s,rows:m,hint:r,value:Cs(a),onChange:u=>n(Ts(u))});let p=l?o(`This value contains an expression. Edit it as HCL.
此值包含表达式，请以 HCL 编辑。`):o("In this value, ${…} is replaced when the task starts. Write $${ for the characters themselves.\n此值中的 ${…} 会在任务启动时被替换。如需这些字符本身，请写 $${。"),d=l?a.replace(/(?<!\$)\$\{expr\.(\d+)\}/g,(u,h)=>`\${${c[Number(h)]?.source??""}}`):a;return t(q,{...s,rows:m,hint:p,readOnly:l,value:d,onChange:n})}function Ae({label:e,name:n,value:r,options:s,onChange:a}){let i=Object.entries(r in s?s:{...s,[r]:r});return t(ne,{label:e,name:n,value:r,options:i,onChange:l=>a(l.currentTarget.value)})}function Ne({label:e,checked:n=!1,onChange:r}){return t(Ce,{label:e,checked:n,onChange:s=>r(s.currentTarget.checked)})}function Ot({label:e,children:n}){return t("div",{class:"field wide",role:"group","aria-label":e,children:[e,t("div",{class:"checks",children:n})]})}var js=[86400,3600,60,1];function bt({label:e,name:n,value:r,placeholder:s,onChange:a}){let[{amount:i,unit:l},c]=v(()=>{let d=Tt(r??"")/1e3,u=d?js.find(h=>d%h===0)??1:60;return{amount:d?String(d/u):"",unit:u}}),m=(d,u)=>{c({amount:d,unit:u}),a(Number(d)?`${(Number(d)*u).toFixed(3)}s`:void 0)},p=[o(`days
天`),o(`hours
小时`),o(`minutes
分钟`),o(`seconds
秒`)];return t("div",{class:"field",children:[e,t("div",{class:"amount",children:[t("input",{type:"number",name:n,min:0,step:"any","aria-label":e,placeholder:s,value:i,onInput:d=>m(d.currentTarget.value,l)}),t("select",{name:`${n}-unit`,"aria-label":o(`Unit of: {field}
{field}的单位`,{field:e}),value:l,onChange:d=>m(i,Number(d.currentTarget.value)),children:js.map((d,u)=>t("option",{value:d,children:p[u]},d))})]})]})}function No({of:e}){return t(b,{children:[...new Set(e.map(({summary:n,detail:r})=>r||n))].map(n=>t(w,{tone:"bad",children:t("span",{lang:"en",children:n})},n))})}function Se({title:e,problems:n=[],onRemove:r,children:s}){return t("div",{class:"item",role:"group","aria-label":e,children:[s,t(No,{of:n}),r&&t("button",{type:"button",class:"link remove","aria-label":`${o(`Remove
移除`)} ${e}`,onClick:r,children:o(`Remove
移除`)})]})}function Ds({spec:e,change:n,problemsOf:r}){let s=T(L("/v1/receivers",{namespace:e.namespace,per_page:1e3}),{on:["audit"]}),a={failure:o(`A run fails
运行失败`),recovered:o(`The job recovers
作业恢复`),missed:o(`A run is missed
错过运行`),late:o(`A run is late
运行延迟`),success:o(`A run succeeds
运行成功`)},i=({items:l})=>{let c=l.filter(m=>!m.spec.every);return c.length===0?t(B,{children:o(`This namespace has no receivers.
此命名空间没有接收方。`)}):c.map(({spec:{name:m,kind:p,on:d=[]}})=>{let u=e.receivers?.findIndex(h=>h.name===m)??-1;return t(Se,{title:m,problems:r(`receiver ${u}`),children:t(Ot,{label:o(`Notify {name} ({kind}) when:
在以下情况通知 {name}（{kind}）：`,{name:m,kind:p}),children:Object.entries(a).map(([h,f])=>t(Ne,{label:f,checked:Ro(e.receivers?.[u]??{},d,h),onChange:y=>n({receivers:Os(e.receivers,m,d,h,y)})},h))})},m)})};return t(P,{title:o(`Alerts
告警`),actions:t(F,{action:Sn(e.namespace)}),children:t(z,{of:s,children:i})})}function Ll(e=""){if(/^\w+$/.test(e))return o(`Scripts read it as {variable}.
脚本中通过 {variable} 读取。`,{variable:`$ROTA_PARAM_${e.toUpperCase()}`})}function Is({spec:e,change:n,problemsOf:r}){let{params:s=[]}=e,a=()=>n({params:[...s,{name:Dn("param",s),default:""}]}),i={"":o(`Text
文本`),number:o(`Number
数字`),bool:o(`True or false
布尔值`)};return t(P,{title:o(`Parameters
参数`),actions:t("button",{onClick:a,children:o(`Add a parameter
添加参数`)}),children:[s.length===0&&t(B,{children:o(`A parameter is a value that you can set when you start the job.
参数是启动作业时可以设置的值。`)}),s.map((l,c)=>{let m=d=>n({params:je(s,c,d)}),p=Es(e,l.name)&&s.filter(({name:d})=>d===l.name).length===1;return t(Se,{title:`${o(`Parameter
参数`)} ${c+1}`,problems:r(`param ${c}`),onRemove:p?void 0:()=>n({params:De(s,c)},!0),children:[t(q,{label:o(`Parameter name
参数名称`),name:"param",value:l.name,readOnly:p,hint:p?o(`A schedule or overlap_by uses it, so it can only be renamed as HCL.
计划或 overlap_by 使用了此参数，只能在 HCL 中重命名。`):Ll(l.name),onChange:d=>m({name:d})}),t(Ae,{label:o(`Type
类型`),name:"type",value:l.type==="string"?"":l.type??"",options:i,onChange:d=>m({type:d})}),!l.required&&t(q,{label:o(`Default value
默认值`),name:"default",value:l.default,onChange:d=>m({default:d})}),t(q,{label:o(`Description
描述`),name:"param-description",wide:!0,value:l.description,onChange:d=>m({description:d})}),t(Ne,{label:o(`Required
必填`),checked:l.required,onChange:d=>m({required:d,default:d?void 0:""})})]},c)})]})}var Vt="label.",Js=({id:e,of:n})=>t("datalist",{id:e,children:[...new Set(n)].sort().map(r=>t("option",{value:r},r))});function Rl({rule:e,change:n}){let r=tn(),s=T("/v1/nodes?per_page=1000").data?.items??[],a=$s(e),[i,l]=v(a?.join(", ")),{attribute:c=""}=e,m=c.startsWith(Vt)?c.slice(Vt.length):void 0;if(!a||m===void 0&&c!=="name")return t("p",{class:"wide",children:[t("code",{children:`${c} ${e.operator??"="} ${JSON.stringify(e.values??e.value??"")}`})," ",t("span",{class:"muted",children:o(`This rule can only be edited as HCL.
此规则只能以 HCL 编辑。`)})]});let p=d=>{l(d),n(Lo(d))};return t(b,{children:[t(Ae,{label:o(`Choose nodes by
节点选择方式`),name:"node-attribute",value:m===void 0?"name":Vt,options:{name:o(`Name
名称`),[Vt]:o(`Label
标签`)},onChange:d=>n({attribute:d})}),m!==void 0&&t(q,{label:o(`Label key
标签的键`),name:"node-label",list:`${r}-keys`,value:m,error:m?void 0:o(`Required
必填`),onChange:d=>n({attribute:Vt+d.trim()})}),t(q,{label:m===void 0?o(`Node names
节点名称`):o(`Label values
标签的值`),name:"node-values",list:`${r}-values`,value:i,hint:o(`One or more, separated by commas.
可填写多个，用逗号分隔。`),error:a.length>0?void 0:o(`Required
必填`),onChange:p}),t(Js,{id:`${r}-keys`,of:s.flatMap(({labels:d})=>Object.keys(d??{}))}),t(Js,{id:`${r}-values`,of:s.flatMap(({name:d,labels:u})=>m===void 0?d:u?.[m]??[])})]})}function Ms({spec:{constraints:e=[],workspace:n},change:r,problemsOf:s}){let a=()=>r({constraints:[...e,{attribute:"name",...Lo("")}]});return t(P,{title:o(`Nodes and workspace
节点与工作区`),actions:t("button",{onClick:a,children:o(`Add a node rule
添加节点规则`)}),children:[t("p",{class:"item muted",children:t("span",{class:"wide",children:e.length>0?o(`Each task runs on a node that meets all these rules.
每个任务都在满足以下全部规则的节点上运行。`):o(`Add a rule to choose nodes by name or label.
添加规则即可按名称或标签选择节点。`)})}),e.map((i,l)=>t(Se,{title:`${o(`Node rule
节点规则`)} ${l+1}`,problems:s(`constraint ${l}`),onRemove:()=>r({constraints:De(e,l)}),children:t(Rl,{rule:i,change:c=>r({constraints:je(e,l,c)})},e.length)},l)),t(Se,{title:o(`Workspace
工作区`),children:t("div",{class:"field wide",children:[t(Ne,{label:o(`Share a workspace between the tasks
任务之间共享工作区`),checked:n,onChange:i=>r({workspace:i})}),t("small",{children:o(`Each run gets an empty working directory on one node. Its tasks must run as the same user.
每次运行会在一个节点上获得一个空的工作目录，各任务必须以同一用户运行。`)})]})})]})}var Al=100;function Bs(e){let n=JSON.stringify(e),[r,s]=v({of:"",text:""});oe(()=>{let m=!1,p=()=>{vo(JSON.parse(n)).then(u=>m||s({of:n,text:u}),u=>{m||(s(h=>({...h,of:n,error:U(u)})),pn(U(u))&&(d=setTimeout(p,Ct)))})},d=setTimeout(p,Al);return()=>{m=!0,clearTimeout(d)}},[n]);let{plan:a,error:i,request:l,answered:c}=Rn({name:yo,text:r.text,variables:""},"");return r.error?{text:r.text,error:r.error,current:r.of===n}:{text:r.text,plan:a,error:i,current:r.of===n&&c===l}}function zs({spec:{namespace:e=""},reviewed:{text:n,plan:r,error:s,current:a},base:i,blocked:l,onSaved:c,onDiscard:m}){let[p,d]=v({}),u=r?.jobs[0],h=i===0&&u!==void 0&&u.action!=="create",f=l||(h?o(`A job with this name already exists. Choose another name.
已存在同名作业，请换一个名称。`):""),y=async()=>{!r||!u||(d({busy:!0}),await En(r,[{job:u.job,version:i}]),an(),c())},g=t(dn,{class:"primary save",off:!a||!r||!zt(r)||f!==""||p.busy,denied:Ie({to:"apply",namespace:e}),onClick:()=>{y().catch(k=>d({error:U(k).message}))},children:o(`Save
保存`)});return t("div",{class:"stack review",children:[t(P,{title:o(`Planned changes
保存后的效果`),actions:g,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":o(`Planned changes
保存后的效果`),"aria-busy":!a,children:[p.error&&t(w,{tone:"bad",children:p.error}),f&&t(B,{children:f}),!f&&s&&(s.diagnostics.length>0?t(No,{of:s.diagnostics}):t(w,{tone:"bad",children:s.message})),!f&&r&&t($n,{plan:r})]})}),t(P,{title:o(`Job file
作业文件`),actions:m&&t("button",{onClick:m,children:o(`Discard changes
放弃修改`)}),children:t("pre",{tabIndex:0,role:"group","aria-label":o(`Job file
作业文件`),children:n})})]})}var Jn=["MON","TUE","WED","THU","FRI","SAT","SUN"],Nl=/^([0-5]?\d) ([01]?\d|2[0-3]) (\*|[12]?\d|3[01]) \* (\*|(?:(?:MON|TUE|WED|THU|FRI|SAT|SUN),?)+)$/;function Ws({cron:e="",every:n,at:r}){let[s,a="0",i="9",l="*",c="*"]=Nl.exec(e)??[],m={time:`${i.padStart(2,"0")}:${a.padStart(2,"0")}`,days:c==="*"?Jn.slice(0,5):c.split(","),day:l==="*"?"1":l};return n||r?{...m,repeat:n?"interval":"at"}:!s||l!=="*"&&c!=="*"?{...m,repeat:"cron"}:{...m,repeat:c!=="*"?"weekly":l!=="*"?"monthly":"daily"}}function qs(e,{time:n,days:r,day:s}){let[a=0,i=0]=n.split(":").map(Number),l=e==="monthly"?s:"*",c=e==="weekly"?Jn.filter(m=>r.includes(m)).join():"*";return n&&l&&c?`${i} ${a} ${l} * ${c}`:""}var $l=["UTC",...Intl.supportedValuesOf("timeZone")],$o=()=>({cron:"0 9 * * *",timezone:""}),Eo=Intl.DateTimeFormat().resolvedOptions().timeZone;function Hs({timezone:e,namespace:n=""}){let{data:r,error:s}=T(L("/v1/defaults",{per_page:1e3})),a=r?.items.find(i=>i.namespace===(n||"default"));return{zone:e??a?.timezone,unknown:r?"":s?.message??o(`Loading…
加载中…`)}}var Vs=e=>[e.only_on,e.blackout,e.jitter,e.not_before,e.not_after,e.day_match].some(Boolean);function El({spec:e,schedule:n,zone:r}){let{cron:s}=n,a={expr:s,tz:r,n:3,lang:de.value,job:e.name,namespace:e.namespace},{data:i}=T(s?L("/v1/cron",a):null);return t("p",{class:"wide upcoming",role:"status",children:[i&&t("strong",{children:`${i.words} (${i.timezone})`}),Vs(n)&&o(`A calendar or other settings of this schedule change its times. The plan lists them.
此计划的日历或其他设置会改变触发时间，实际时间见变更预览。`),!Vs(n)&&i?.times.map(({time:l})=>t("span",{class:"ticking",children:zr(Date.parse(l),Lr(i.timezone))},l))]})}function Ol({schedule:e,zone:n,change:r}){let[{repeat:s,...a},i]=v(()=>Ws(e)),l=(m,p=s)=>{i({...a,...m,repeat:p});let d=p==="cron"?e.cron??"":qs(p,{...a,...m}),u={at:void 0,every:void 0,from:void 0,cron:void 0};r(p==="interval"?{...u,every:"1h",day_match:void 0}:{...u,cron:d})},c={daily:o(`Every day
每天`),weekly:o(`Every week
每周`),monthly:o(`Every month
每月`),interval:o(`At an interval
按固定间隔`),cron:o(`Cron expression
Cron 表达式`),...s==="at"&&{at:o(`At fixed times
在指定时间`)}};return t(b,{children:[t(Ae,{label:o(`Repeat
重复`),name:"repeat",value:s,options:c,onChange:m=>l({},m)}),s==="monthly"&&t(q,{label:o(`Day of the month
每月几号`),name:"day",type:"number",value:a.day,onChange:m=>l({day:m})}),["daily","weekly","monthly"].includes(s)&&t(q,{label:o(`Time of day
时间`),name:"time",type:"time",value:a.time,onChange:m=>l({time:m})}),s==="interval"&&t(bt,{label:o(`Interval
间隔`),name:"every",value:e.every,onChange:m=>r({every:m})}),s==="cron"&&t(q,{label:o(`Expression
表达式`),name:"cron",placeholder:"*/15 9-17 * * MON-FRI",value:e.cron,onChange:m=>r({cron:m})}),t(q,{label:o(`Time zone
时区`),name:"timezone",list:"zones",placeholder:n,value:e.timezone,onChange:m=>r({timezone:m})}),s==="weekly"&&t(Ot,{label:o(`Days of the week
星期`),children:Jn.map((m,p)=>t(Ne,{label:ut(`2024-01-0${p+1}`,{weekday:"short"}),checked:a.days.includes(m),onChange:d=>l({days:$t(a.days,m,d)})},m))})]})}function Us({spec:e,change:n,problemsOf:r,inherited:s}){let a=({timezone:c})=>c?.length?c:s??(c===""?Eo:"UTC"),{schedules:i=[]}=e,l=t("button",{onClick:()=>n({schedules:[...i,$o()]}),children:o(`Add a schedule
添加计划`)});return t(P,{title:o(`Schedule
计划`),actions:l,children:[i.length===0&&t(B,{children:o(`The job has no schedule.
此作业没有计划。`)}),i.map((c,m)=>t(Se,{title:`${o(`Schedule
计划`)} ${m+1}`,problems:r(`schedule ${m}`),onRemove:()=>n({schedules:De(i,m)},!0),children:[t(Ol,{schedule:c,zone:a(c),change:p=>n({schedules:je(i,m,p)})}),c.params&&t("div",{class:"wide",children:[o(`Parameters
参数`)," ",t(Je,{of:c.params})]}),c.cron&&t(El,{spec:e,schedule:c,zone:a(c)})]},m)),t("datalist",{id:"zones",children:$l.map(c=>t("option",{value:c},c))})]})}var Oo=()=>({round_robin:o(`Round robin
轮询`),failover:o(`Failover
故障转移`),least_busy:o(`Least busy
最空闲`),consistent_hash:o(`Consistent hash
一致性哈希`),broadcast:o(`Broadcast
分片广播`)});function Gs({job:{namespace:e,spec:n}}){let r=n?.tasks.flatMap(s=>s.handler?{...s.handler,task:s.name,routing:In(s)}:[]);return r?.length?t(W,{label:o(`Handler
处理器`),rows:r,columns:[{title:o(`Task
任务`),show:"minor",cell:({task:s})=>t($,{text:s})},{title:o(`Handler
处理器`),cell:({name:s})=>t($,{text:s})},{title:o(`App
应用`),cell:({app:s})=>t(jn,{namespace:e,name:s})},{title:o(`Parameters
参数`),cell:({params:s})=>s?t("code",{title:s,children:s}):t(ge,{})},{title:o(`Routing
路由策略`),width:150,cell:({routing:s})=>Oo()[s]??s}],keyOf:({task:s})=>s,empty:""}):null}var Qs=/^[\p{L}\p{N}][\p{L}\p{M}\p{N}._-]*$/u;function Fl([e,n],r){let s=/^\$\{secrets\.([^}]+)\}$/.exec(n)?.[1];return{name:e,value:s??n,secret:s!==void 0,key:r}}function Xs({task:e,change:n}){let[r,s]=v(()=>Object.entries(e.env??{}).map(Fl)),a=l=>{s(l);let c=l.filter(({name:m,value:p,secret:d})=>m&&(!d||Qs.test(p)));n({env:Object.fromEntries(c.map(({name:m,value:p,secret:d})=>[m,d?`\${secrets.${p}}`:p]))})},i=()=>s([...r,{name:"",value:"",secret:!1,key:(r.at(-1)?.key??0)+1}]);return t(b,{children:[r.map(({name:l,value:c,secret:m,key:p},d)=>{let u=g=>a(je(r,d,g)),h=m?q:He,f=l?r.slice(0,d).some(g=>g.name===l):c!=="",y=m&&l!==""&&!Qs.test(c);return t("div",{class:"wide row",children:[t(q,{label:o(`Variable
变量`),name:"env",value:l,error:f?o(`Each variable needs its own name.
变量名称不能为空或重复。`):void 0,onChange:g=>u({name:g})}),t(h,{label:m?o(`Name of the secret
机密名称`):o(`Value
值`),name:"env-value",value:c,error:y?o(`Enter the name of a secret.
请输入机密的名称。`):void 0,onChange:g=>u({value:g})}),t(Ne,{label:o(`From a secret
取自机密`),checked:m,onChange:g=>u({secret:g})}),t("button",{class:"link",onClick:()=>a(De(r,d)),children:o(`Remove
移除`)})]},p)}),t("p",{class:"wide",children:t("button",{class:"link",onClick:i,children:o(`Add an environment variable
添加环境变量`)})})]})}var Zs=()=>xt.value?.as?.[0],Fo=e=>({name:e,driver:"shell",user:Zs()}),Mn=({driver:e})=>Et(e).process;function jl({task:{args:e=[]},change:n}){return t(b,{children:[e.map((r,s)=>t("div",{class:"wide row",children:[t(He,{label:o(`Argument {n}
命令行参数 {n}`,{n:s+1}),name:"arg",value:r,onChange:a=>n({args:e.with(s,a)})}),t("button",{class:"link",onClick:()=>n({args:De(e,s)},!0),children:o(`Remove
移除`)})]},s)),t("p",{class:"wide",children:t("button",{class:"link",onClick:()=>n({args:[...e,""]}),children:o(`Add an argument
添加命令行参数`)})})]})}function Dl({task:e,change:n}){let{handler:r,shards:s}=e,a=l=>n({handler:{...r,...l}}),i=Oo();return s&&!s.per_executor&&delete i.broadcast,t(b,{children:[t(q,{label:o(`App
应用`),name:"app",value:r?.app,onChange:l=>a({app:l})}),t(q,{label:o(`Handler
处理器`),name:"handler",value:r?.name,onChange:l=>a({name:l})}),t(Ae,{label:o(`Routing
路由策略`),name:"routing",value:In(e),options:i,onChange:l=>n(Ls(e,l))}),t(He,{label:o(`Parameters
参数`),name:"params",rows:2,value:r?.params,onChange:l=>a({params:l})})]})}function Il({task:e,change:n}){let{http:r,container:s}=e,a={name:"command",value:e.command,onChange:i=>n({command:i})};if(r){let i=Object.fromEntries(["POST","PUT","PATCH","DELETE","GET"].map(l=>[l,l]));return t(b,{children:[t(Ae,{label:o(`Method
请求方法`),name:"method",value:r.method??"",options:{"":o(`Default
默认`),...i},onChange:l=>n({http:{...r,method:l}})}),t(He,{label:"URL",name:"url",wide:!0,value:r.url,onChange:l=>n({http:{...r,url:l}})}),t(He,{label:o(`Request body
请求体`),name:"body",rows:2,value:r.body,onChange:l=>n({http:{...r,body:l}})}),t(q,{label:o(`Expected response
预期响应`),name:"expected-body",wide:!0,rows:r.expected_body?.includes(`
`)?1:void 0,hint:o(`Optional. A regular expression that must match a part of the response's body.
可选。响应正文中必须有内容匹配此正则表达式。`),value:r.expected_body,onChange:l=>n({http:{...r,expected_body:l||void 0}})})]})}return e.handler?t(Dl,{task:e,change:n}):Et(e.driver).script?t(He,{...a,label:o(`Script
脚本`),rows:3}):Mn(e)?t(b,{children:[s&&t(He,{label:o(`Image
镜像`),name:"image",wide:!0,value:s.image,onChange:i=>n({container:{...s,image:i}})}),t(He,{...a,label:o(`Program
程序`),wide:!0}),t(jl,{task:e,change:n})]}):t("p",{class:"wide muted",children:o(`The settings of this type of task can only be edited as HCL.
此类任务的设置只能以 HCL 编辑。`)})}function Jl({task:e,change:n}){let{retry:r}=e,s=a=>n({retry:a?{...r,attempts:Math.trunc(Number(a))}:void 0});return t(b,{children:[t(bt,{label:o(`Timeout
超时`),name:"timeout",value:e.timeout,onChange:a=>n({timeout:a})}),t(q,{label:o(`Attempts, including the first
尝试次数（含首次）`),name:"attempts",type:"number",value:r?.attempts?.toString(),onChange:s}),(r?.attempts??0)>1&&t(bt,{label:o(`Wait before the first retry
首次重试前等待`),name:"backoff",value:r?.backoff,onChange:a=>n({retry:{...r,backoff:a}})})]})}function Ml({spec:e,change:n,at:r}){let[s,a]=v(e.tasks?.[r]?.name??""),i=d=>d!==""&&!e.tasks?.some((u,h)=>h!==r&&u.name===d),l=d=>{a(d),i(d)&&n(Po(e,r,d))},[c]=v(_s(e,s)),m=s===e.tasks?.[r]?.name?void 0:o(`Each task needs its own name.
任务名称不能为空或重复。`),p=c?o(`Its output is used, so it can only be renamed as HCL.
它的输出被引用，因此只能以 HCL 重命名。`):m;return t(q,{label:o(`Task name
任务名称`),name:"task",value:s,readOnly:c,hint:p,error:m,onChange:l})}function Ks({spec:e,change:n,problemsOf:r}){let{tasks:s=[]}=e,a=()=>{let l=s.slice(-1).map(({name:c=""})=>c);n({tasks:[...s,{...Fo(Dn("task",s)),depends_on:l}]})},i={shell:o(`Shell script
Shell 脚本`),exec:o(`Program
程序`),http:o(`HTTP request
HTTP 请求`),podman:o(`Container
容器`),"xxl-job":o(`XXL-JOB handler
XXL-JOB 处理器`)};return t(P,{title:o(`Tasks
任务`),actions:t("button",{onClick:a,children:o(`Add a task
添加任务`)}),children:s.map((l,c)=>{let m=(u,h)=>n({tasks:je(s,c,u)},h),p=s.length>1?()=>n(Po(e,c),!0):void 0,d=l.driver||"exec";return t(Se,{title:`${o(`Task
任务`)} ${c+1}`,problems:r(`task ${c}`),onRemove:p,children:[t(Ml,{spec:e,change:n,at:c}),t(Ae,{label:o(`Type
类型`),name:"driver",value:d,options:d in i?i:{},onChange:u=>m(Ps(l,u,Zs()))}),Mn(l)&&t(q,{label:o(`Run as user
运行用户`),name:"user",value:l.user,onChange:u=>m({user:u})}),t(Ao.Provider,{value:l.exprs??[],children:[t(Il,{task:l,change:m},d),Mn(l)&&t(Xs,{task:l,change:m})]}),s.length>1&&t(Ot,{label:o(`Starts after
在这些任务之后启动`),children:s.map(({name:u=""},h)=>h!==c&&t(Ne,{label:u,checked:l.depends_on?.includes(u),onChange:f=>m({depends_on:$t(l.depends_on,u,f)})},h))}),(Mn(l)||(l.http??l.handler))&&t(Jl,{task:l,change:m})]},c)})})}var Bl=50,zl=({tasks:e=[]})=>e.length<=Bl&&e.every(({shards:n})=>n?.range?.every(Number.isSafeInteger)??!0);function Wl({spec:e,change:n,problemsOf:r,isNew:s}){let a={"":o(`Default: skip a scheduled run
默认：跳过计划的运行`),forbid:o(`Skip the new run
跳过新的运行`),queue:o(`Start the new run afterwards
等它结束后再运行`),replace:o(`Stop the earlier run
停止上次运行`),allow:o(`Run both
同时运行`)},i={rows:e.description?.includes(`
`)?1:void 0,value:e.description};return t(P,{title:o(`Job
作业`),children:t(Se,{title:o(`Job
作业`),problems:r("job"),children:[t(q,{label:o(`Name
名称`),name:"name",readOnly:!s,value:e.name,onChange:l=>n({name:l})}),t(q,{label:o(`Namespace
命名空间`),name:"namespace",readOnly:!s,value:e.namespace,onChange:l=>n({namespace:l})}),t(q,{...i,label:o(`Description
描述`),name:"description",wide:!0,onChange:l=>n({description:l})}),t(Ae,{label:o(`If a run is still active
上次运行尚未结束时`),name:"overlap",value:e.overlap??"",options:a,onChange:l=>n({overlap:l})}),t(bt,{label:o(`Timeout of a whole run
整次运行的超时`),name:"run-timeout",value:e.timeout,onChange:l=>n({timeout:l})})]})})}function ql({job:e,original:n,reload:r}){let s=`form ${e}`,[a,i]=v(()=>nn("sessionStorage",s)),[l,c]=v(0);be(()=>vt("sessionStorage",s,a),[s,a]);let{spec:m,base:p}=a??n,{zone:d,unknown:u}=Hs(m),h=Bs(Ss(As(m,n.spec),d,Eo)),f=On(e),[y]=f,g=y!==void 0&&(y.version>p||!!y.deleted_at),k=!m.name||(m.tasks?.some(Rs)??!0),N=h.current&&!k?h.error?.diagnostics??[]:[],M={spec:m,change:(Ue,le)=>{if(le&&qt.value>0){Me(o(`Correct the marked fields.
请更正标出的字段。`));return}i((wt=n)=>({...wt,spec:{...wt.spec,...Ue}})),le&&c(l+1)},problemsOf:Ue=>N.filter(({line:le})=>le>0&&Fs(h.text,le)===Ue)},Z=()=>{vt("sessionStorage",s,void 0),r()},ue=()=>{vt("sessionStorage",s,void 0),Me(o(`Saved.
已保存。`)),re(Ee(C(h.plan?.jobs[0]?.job??{namespace:"",name:""})))},ie=g?o(`The job was changed or deleted after you opened it, so this form cannot be saved.
打开表单后，此作业已被修改或删除，因此无法保存。`):"",$e=qt.value>0?o(`Correct the marked fields.
请更正标出的字段。`):"";return t(b,{children:[t(Fn,{versions:f,form:!0}),g&&t(w,{tone:"bad",children:[ie," ",t("button",{class:"link",onClick:Z,children:o(`Discard my changes and reload
放弃我的更改并重新加载`)})]}),t("div",{class:"columns uneven job-form",children:[t("div",{class:"stack",children:[t(Wl,{...M,isNew:p===0}),t(Us,{...M,inherited:d}),t(Ks,{...M}),t(Ms,{...M}),t(Is,{...M}),t(Ds,{...M})]},l),t(zs,{spec:m,reviewed:h,base:p,blocked:ie||$e||u||(k?o(`Enter a name for the job, and the work of each task.
请填写作业名称和每个任务要执行的内容。`):""),onSaved:ue,onDiscard:a&&Z})]})]})}function Vl({job:e,reload:n}){let[r,s]=v({});return oe(()=>{if(!e){s({data:{base:0,spec:{namespace:cn(),schedules:[$o()],tasks:[Fo("main")]}}});return}wo(e).then(({spec:a={},version:i})=>s({data:{spec:a,base:i}}),a=>s({error:U(a)}))},[e]),t(z,{of:r,children:a=>zl(a.spec)?t(ql,{job:e,original:a,reload:n}):t(w,{tone:"info",children:o(`This job is too large for the form. Edit it as HCL.
此作业太大，无法使用表单。请以 HCL 编辑。`)})})}function Hl(){let e=x("job"),[n,r]=v(0),s=t("a",{class:"button",href:L("/ui/apply",{job:e}),children:o(`Edit as HCL
以 HCL 编辑`)});return t(I,{title:e?o(`Edit {job}
编辑 {job}`,{job:X(e)}):o(`New job
新建作业`),actions:s,children:gt.value?t(Vl,{job:e,reload:()=>r(n+1)},[gt.value,e,n].join()):t(we,{})})}var Ul=250;function Ft({dryRun:e}){let n=te(null),[r,s]=v(),[a,i]=v(!0);return oe(()=>{let l=n.current?.closest("form");if(!l)return;let[c,m]=[0,0],p=async()=>{let u=m,h=l.checkValidity()?await e(new FormData(l)).catch(f=>t(w,{tone:"warn",children:U(f).message})):o(`Fill in the required fields to see a preview.
填写必填项后显示预览。`);u===m&&(s(h),i(!1))},d=()=>{m++,i(!0),clearTimeout(c),c=setTimeout(()=>{p()},Ul)};return p(),l.addEventListener("input",d),()=>{clearTimeout(c),l.removeEventListener("input",d)}},[e]),t("div",{class:"preview",ref:n,"aria-live":"polite","aria-busy":a,children:[t("h3",{children:o(`Preview
预览`)}),r]})}var jo=["missed","overlap","paused","blackout","calendar","shadow","superseded","restored"],Bn=10;function Gl({job:e}){let n=C(e),r=Object.values(e.excluded??{}).reduce((s,a)=>s+a,0);return t("p",{children:[X(n),": ",t(_,{at:e.first,job:n})," – ",t(_,{at:e.last,job:n})," ",r>0&&o(`Times that the schedule excludes: {n}.
被计划排除的时间：{n} 个。`,{n:r})," ",St(e.note??"",n)]})}function Do(e){let n=s=>e.reduce((a,i)=>a+i[s],0),r=e.flatMap(s=>s.jobs);return t(b,{children:[t("p",{children:[t("strong",{children:o(`{n} run will be queued.|{n} runs will be queued.
将有 {n} 次运行加入队列。`,{n:n("queued")})})," ",n("left_out")>0&&o(`Times left out because they may have run already: {n}.
因可能已运行而略过的时间：{n} 个。`,{n:n("left_out")})]}),r.slice(0,Bn).map((s,a)=>t(Gl,{job:s},a)),r.length>Bn&&o(`and {n} more
另有 {n} 项`,{n:r.length-Bn})]})}function Io({queued:e,jobs:n}){if(e===0)throw new ce(n[0]?.note??o(`Nothing was queued: no time in this period needs a run.
未加入队列：此时间范围内没有需要运行的时间。`))}var ea=({zone:e})=>t(b,{children:[t("div",{class:"columns",children:[t(po,{name:"from",label:o(`From
从`),zone:e,required:!0}),t(po,{name:"to",label:o(`Until
至`),zone:e,hint:o(`Not included. The default is now.
不含此时间。默认为现在。`)})]}),t(J,{name:"parallel",type:"number",min:1,placeholder:"1",label:o(`Concurrent runs
并发运行数`),hint:o(`More than 1 requires the overlap policy allow.
大于 1 时，重叠策略须为 allow。`)})]}),ta=(e,n)=>({from:uo(e,"from",n),to:uo(e,"to",n),parallel:G(e,"parallel")});function na(e){let n=C(e),r=Q(n),s=e.spec?.params??[],a=(l,c)=>{let m=G(l,"times"),p={...ta(l,r),again:m==="again",failed:m==="failed",dry_run:c};return O("POST",H(n,"/backfill",p),{params:Dr(l,s)})},i=l=>a(l,!1).then(Io);return{verb:o(`Backfill
回填`),icon:"play",body:t(b,{children:[t("p",{children:o(`Runs the current version once for each scheduled time in a past period, oldest first.
按当前版本，从早到晚为过去一段时间内的每个计划时间运行一次。`)}),t(ea,{zone:r}),t(ne,{name:"times",label:o(`Times to run
要运行的时间`),options:[["",o(`Times that have had no run
尚未运行的时间`)],["failed",o(`Times whose latest run failed
最近一次运行失败的时间`)],["again",o(`All times, even if they have run
所有时间，包括已运行的`)]]}),t(jr,{params:s}),t(Ft,{dryRun:async l=>Do([await a(l,!0)])})]}),targets:e.schedules.length>0?[{name:X(n),requires:fn(n),perform:i}]:[]}}var oa=e=>({verb:o(`Cancel queued runs
取消排队的运行`),icon:"cross",dangerous:!0,body:t("p",{children:o(`All queued times of this job are removed from the queue. Runs that have started continue.
此作业所有排队中的时间将移出队列。已启动的运行不受影响。`)}),targets:[{name:X(e),requires:fn(e),perform:()=>O("DELETE",H(e,"/backfill"))}]});function zn(e,n,r){let s=e.namespace==="*",a=(i,l)=>{let c=ot(i,"namespace")??e.namespace,m={...e,...ta(i,r),namespace:c,reason:G(i,"reason"),dry_run:l};return O("POST",L("/v1/heal",m))};return{verb:o(`Run skipped times
补跑已跳过的计划`),icon:"play",body:t(b,{children:[t("p",{children:o(`Runs the current version once for each time that was skipped, oldest first.
按当前版本，从早到晚为每个被跳过的时间运行一次。`)}),s&&t(J,{name:"namespace",label:o(`Namespace
命名空间`),defaultValue:ln("*"),hint:o(`* means all namespaces.
* 表示所有命名空间。`)}),t(ea,{zone:r}),t(ne,{name:"reason",label:o(`Reason
原因`),options:[["",o(`Any reason except calendar, shadow and restored
除日历排除、影子模式和从备份恢复外的所有原因`)],...jo.map(i=>[i,hn(i)])]}),t(Ft,{dryRun:async i=>Do([await a(i,!0)])})]}),targets:[{name:n,requires:{to:"operate",namespace:s?void 0:e.namespace},perform:i=>a(i,!1).then(Io)}]}}function Ys({namespace:e,job:n,reason:r,scheduled_at:s,until:a},i){let l=nt(E(a??s)+1);return O("POST",L("/v1/heal",{namespace:e,job:n,reason:r,from:s,to:l,dry_run:i}))}function Wn(e){let n=e.filter(s=>!s.archived&&s.outcome==="skipped"&&(s.healed??0)<(s.count??1)),r=n.reduce((s,a)=>s+(a.count??1)-(a.healed??0),0);return{verb:o(`Run skipped times
补跑已跳过的计划`),icon:"play",body:t(b,{children:[t("p",{children:o(`Runs the current version once for each time that was skipped, oldest first.
按当前版本，从早到晚为每个被跳过的时间运行一次。`)}),n.some(s=>s.reason==="restored")&&t("p",{children:t("strong",{children:o(`Times that a restore skipped may have run. Check that before you run them.
从备份恢复时跳过的时间可能已运行，请先确认再补跑。`)})}),n.length>Bn?t("p",{children:o(`Up to {n} runs will be queued.
最多 {n} 次运行将加入队列。`,{n:r})}):t(Ft,{dryRun:async()=>Do(await Promise.all(n.map(s=>Ys(s,!0))))})]}),targets:n.map(s=>({name:`${X(C(s))} ${ft(E(s.scheduled_at),Q(C(s)))}`,requires:fn(C(s)),perform:()=>Ys(s,!1).then(Io)}))}}function ra({id:e,job:n}){let{namespace:r,name:s}=Qe(e),a=`/v1/jobs/${encodeURIComponent(s)}/backfill`,i=ae(a,{namespace:r},{on:["run","audit"],every:5e3}),l=i.rows?.some(m=>m.queued)||i.data?.next_page_token,c=n&&t(b,{children:[t(F,{action:na(n)}),n.schedules.length>0&&t(F,{action:zn({namespace:r,job:s},X(e),Q(e))}),l&&t(F,{action:oa(e)})]});return t(P,{title:o(`Runs for past times
为过去的时间运行`),actions:c,children:t(xe,{label:o(`Backfills
回填`),list:i,columns:[{title:o(`Due
计划时间`),width:ee,cell:m=>t(_,{at:m.time,job:e})},{title:o(`State
状态`),width:124,cell:m=>t(S,{state:m.queued?"queued":m.result??"started"})},{title:o(`Run
运行`),width:134,cell:m=>t(Y,{id:m.run_id})},{title:o(`Trigger
触发方式`),width:100,show:"minor",cell:m=>A(m.trigger)},{title:o(`Details
详情`),cell:m=>t($,{text:m.blocked??ke(m.by),job:e})}],keyOf:m=>m.time??"",empty:o(`No runs have been requested for past times.
尚未请求为过去的时间运行。`)})})}var la=ui(aa(),1);var Xl=/[\x00-\x08\x0a-\x1f]/g,ia=e=>e.replace(Xl,n=>String.fromCharCode(9216+n.charCodeAt(0))),Zl=e=>/^ansi-(?:bright-)?(red|green|yellow|blue|magenta|cyan)$/.exec(e??"")?.[1];function ct({text:e}){return e.includes("\x1B[")?t(b,{children:la.default.ansiToJson(e,{use_classes:!0,remove_empty:!0}).map(({content:n,fg:r,decorations:s},a)=>t("span",{"data-colour":Zl(r),class:s.includes("bold")?"bold":void 0,children:ia(n)},a))}):t(b,{children:ia(e)})}var Kl=e=>e.split(Wr).map((n,r)=>r%2?t(Y,{id:n},r):n),Yl=/(?<=: |：)(rota .*?)(?=\. [A-Z]|。|\.?$)/s;function ca({text:e,job:n}){return t(b,{children:e.split(Yl).map((r,s)=>s%2?t("code",{children:r},s):Kl(St(r,n)))})}function jt({why:e,job:n}){return t("div",{class:"explanation",children:e.lines.map((r,s)=>{let{label:a="",cause:i}=e.untranslated?.find(c=>c.line===s)??{},l=i?`${a}：${vn(i)}`:r;return t("p",{children:[e.output_lines?.includes(s)?t(ct,{text:l}):t(ca,{text:l,job:n}),i&&!l.includes(i.text)&&t("small",{class:"muted",lang:"en",children:t(ca,{text:i.text,job:n})})]},s)})})}var qn=(e,n)=>`${e}@${n??""}`;function ec({fire:e}){let n=C(e),r={from:e.scheduled_at,to:nt(E(e.until)+1),version:e.version,schedule:e.schedule,n:1e3},s=T(H(n,"/times",r));return t(z,{of:s,children:({times:a,count:i})=>t(b,{children:[t(W,{label:o(`Due times
计划时间`),columns:[{title:o(`Due times
计划时间`),cell:l=>t(_,{at:l,job:n})}],rows:a,keyOf:String,empty:o(`Nothing matches.
没有匹配项。`)}),i>a.length&&t("p",{class:"muted",children:o(`and {n} more
另有 {n} 项`,{n:i-a.length})})]})})}function tc({job:e,at:n}){let r={on:["fire","run"],job:e},s=T(H(e,"/why",{at:n,lang:de.value}),r),i=T(H(e,"/fires",{from:n,to:nt(E(n)+1),per_page:10}),r).data?.items.find(l=>E(l.scheduled_at)===E(n));return t(b,{children:[t(se,{rows:[[o(`Job
作业`),t(ve,{id:e})],[o(`Due
计划时间`),t(_,{at:n,job:e})],[o(`Until
至`),i?.until&&t(_,{at:i.until,job:e})],[o(`Run
运行`),i?.run_id&&t(Y,{id:i.run_id})],[o(`Healed by
补跑`),i?.healed_by&&t(Y,{id:i.healed_by})]]}),t(z,{of:s,children:l=>t(jt,{why:l,job:e})}),i?.until&&t(ec,{fire:i}),t("div",{class:"actions",children:i&&t(F,{primary:!0,action:Wn([i])})})]})}function Vn(){let[e,n]=x("open").split("@");return!e||!n||!/^\d{4}-/.test(n)||!mt(n,0)?null:t(mn,{title:o(`A due time of {job}
{job} 的一次计划`,{job:X(e)}),wide:!0,onClose:()=>re(D({open:null})),children:t(tc,{job:e,at:n},x("open"))})}var ma=26,nc=4,oc=["25","50","200"],Hn=e=>`${e.due??""} ${e.run_id??""}`,Bo=(e,n,r)=>n.run_id&&n.cells?kt(n.run_id,{task:r}):D({open:qn(e,n.due)});function Dt({started_at:e,ended_at:n,state:r}){return e&&(n??r==="running")?(E(n)||fe())-E(e):0}function rc(e){let n=e.flatMap(r=>r.state==="succeeded"?Dt(r):[]).sort((r,s)=>r-s);return n[n.length>>1]??0}function Mo(e,n){let{due:r,state:s,reason:a,cause:i,count:l}=n;return[...[ft(E(r),Q(e)),A(s||"undecided"),a&&hn(a),l>1&&`×${l}`],Dt(n)>0&&he(Dt(n)),i&&qr(i,e)].filter(Boolean).join(" · ")}function da({state:e,to:n,label:r,stop:s}){let{tone:a,icon:i}=Ze(e);return t("a",{class:`cell ${a}`,href:n,title:r,"aria-label":r,tabIndex:s?0:-1,"data-state":e,children:t(pe,{name:i})})}function sc({id:e,grid:{tasks:n,columns:r}}){let s=r.toReversed(),a=te(null);be(()=>a.current?.scrollBy(a.current.scrollWidth,0),[s.length]);let{first:i,last:l}=kn(a,n.length,ma),c=Math.max(1,...s.map(Dt)),m=Q(e),p=g=>g>0&&t("tr",{"aria-hidden":!0,style:{height:`${g*ma}px`}}),u=(E(s.at(-1)?.due)-E(s[0]?.due))/s.length,[h,f]=u>5*36e5?[5,10]:u>15e3?[11,16]:[11,19],y=(g,k,N)=>{let M=g.state==="skipped",Z=M?fo(g.state,g.reason):g.cells?.[k],ue=`${N}: ${M?Mo(e,g):`${ft(E(g.due),m)} · ${A(Z??"")}`}`;return t("td",{children:Z&&t(da,{state:Z,to:Bo(e,g,N),label:ue})},Hn(g))};return t("div",{class:"grid",ref:a,tabIndex:0,role:"group","aria-label":o(`History
历史`),children:t("table",{children:[t("thead",{children:[t("tr",{class:"durations",children:[t("th",{scope:"row",children:c>1?he(c):o(`Duration
耗时`)}),s.map(g=>t("td",{title:Mo(e,g),children:t("span",{class:Ze(g.state).tone,style:{height:`${Dt(g)/c*100}%`}})},Hn(g)))]}),t("tr",{class:"dues",children:[t("th",{scope:"row",children:o(`Due
计划时间`)}),s.map((g,k)=>t("td",{children:k%nc===0&&t("span",{children:Fe(E(g.due),m).slice(h,f)})},k))]}),t("tr",{class:"outcomes",children:[t("th",{scope:"row",children:o(`Outcome
结果`)}),s.map((g,k)=>t("th",{scope:"col",children:t(da,{state:fo(g.state,g.reason),to:Bo(e,g),label:Mo(e,g),stop:k===s.length-1})},Hn(g)))]})]}),t("tbody",{children:[p(i),n.slice(i,l).map((g,k)=>t("tr",{children:[t("th",{scope:"row",title:g,children:g}),s.map(N=>y(N,i+k,g))]},g)),p(n.length-l)]})]})})}var pa={factor:1.5,by:1e3};function ac(e,n){let r=s=>{let a=Dt(s);return a?t("span",{class:"spaced",children:[t(ze,{from:s.started_at,to:s.ended_at}),n>0&&a>n*pa.factor&&a>n+pa.by&&t("small",{class:"warn-text",children:o(`{n}× usual
平时的 {n} 倍`,{n:Math.round(a/n*10)/10})})]}):t(ge,{})};return[{title:o(`Due
计划时间`),width:ee,cell:s=>t("a",{href:Bo(e,s),children:t(_,{at:s.due,job:e})})},{title:o(`Outcome
结果`),width:200,cell:s=>t("span",{class:"spaced",children:[t(gn,{state:s.state,reason:s.reason}),s.count>1&&`×${j(s.count)}`]})},{title:o(`Duration
耗时`),width:170,cell:r},{title:o(`Cause
原因`),cell:s=>t(Pt,{of:s.state==="failed"||s.state==="cancelled"?{failure:s.cause}:s,job:e})}]}function ua({id:e}){let n=Math.min(Pe("runs")||50,1e3),r={on:["run","fire","job"],job:e},s=T(H(e,"/grid",{runs:n}),r),a=T(H(e,"/why",{lang:de.value}),{...r,every:5e3}).data,i=rc(s.data?.columns??[]),l=t(b,{children:[i>0&&t("span",{class:"muted",children:o(`Usually takes {duration}
通常耗时 {duration}`,{duration:he(i)})}),t(We,{label:o(`Due times
计划时间`),value:String(n),options:oc.map(c=>[c,c]),onChange:c=>re(D({runs:c}))})]});return t(b,{children:[t(_e,{of:s.data}),t(P,{title:o(`Recent due times
最近的计划时间`),actions:l,children:t(z,{of:s,children:c=>c.columns.length===0?t(B,{children:c.incomplete?o(`No runs of this job are stored.
没有保存该作业的任何运行。`):o(`The job has not been due and has not run yet.
尚未到期，也未运行过。`)}):t(sc,{id:e,grid:c})})}),!!s.data?.columns.length&&t(W,{label:o(`Due times
计划时间`),columns:ac(e,i),rows:s.data.columns,keyOf:Hn,empty:""}),a&&t(P,{title:o(`Current status
当前情况`),children:t(jt,{why:a,job:e})}),t(Vn,{})]})}var Ht={width:176,height:44},Un={x:56,y:14},Gn=16,ic=2e4;function zo(e){let n=new Map(e.map(({name:r},s)=>[r,s]));return e.map(({depends_on:r=[]})=>[...new Set(r)].flatMap(s=>n.get(s)??[]))}function Wo(e){let n=e.map(()=>0),r=e.map(i=>i.length),s=e.map(()=>[]);e.forEach((i,l)=>i.forEach(c=>s[c]?.push(l)));let a=r.flatMap((i,l)=>i===0?[l]:[]);for(let i of a)for(let l of s[i]??[])n[l]=Math.max(n[l]??0,(n[i]??0)+1),(r[l]=(r[l]??0)-1)===0&&a.push(l);return n}function lc(e){for(let r of e)r.y=r.sources.reduce((s,a)=>s+a.y,0)/(r.sources.length||1);e.sort((r,s)=>r.y-s.y);let n=[];e.forEach((r,s)=>{let a={first:s,count:1,top:r.y-r.height/2,height:r.height};for(let i;(i=n.at(-1))&&i.top+i.height>a.top;n.pop()){let l=i.count+a.count,c=(i.top*i.count+(a.top-i.height)*a.count)/l;a={first:i.first,count:l,top:c,height:i.height+a.height}}n.push(a)});for(let r of n){let s=r.top;for(let a of e.slice(r.first,r.first+r.count))a.y=s+a.height/2,s+=a.height}}function qo(e,n=[]){let r=zo(e),s=Wo(r),a=[],i=[];s.forEach((y,g)=>i[y]=Math.max(i[y]??Ht.width,n[g]??0));let l=[Gn];for(let y of i)l.push((l.at(-1)??0)+y+Un.x);let c=(y,g,k)=>{let N={x:l[y]??0,y:0,width:i[y]??0,height:g,sources:k};return(a[y]??=[]).push(N),N},m=s.map(y=>c(y,Ht.height+Un.y,[])),p=0,d=r.flatMap((y,g)=>y.map(k=>{let[N=0,M=0]=[s[k],s[g]],Z=[],ue=m.slice(k,k+1);if(p+M-N<=ic)for(let ie=N+1;ie<M;ie++,p++)Z.push(...ue=[c(ie,Un.y,ue)]);return m[g]?.sources.push(...ue),{from:k,to:g,through:Z}}));a.forEach(lc);let u=a.flat(),h=u.reduce((y,g)=>Math.min(y,g.y-g.height/2),0)-Gn;for(let y of u)y.y-=h;let f=u.reduce((y,g)=>Math.max(y,g.y+g.height/2),0)+Gn;return{places:m,edges:d,width:(l.at(-1)??0)-Un.x+Gn,height:f}}var ha=300,fa=100,Vo=e=>e.replace(/\d+/g,"*");function ga(e){let n=zo(e),r=Wo(n),s=Math.ceil((r.reduce((c,m)=>Math.max(c,m),0)+1)/fa),a=e.map(({name:c},m)=>`${r[m]??0} ${Vo(c)}`),i=new Set(a).size<=fa?a:r.map(c=>String(Math.floor(c/s))),l=new Map;return i.forEach((c,m)=>{let p=l.get(c)??{members:[],stems:new Set,before:new Set};l.set(c,p),p.members.push(m),p.stems.add(Vo(e[m]?.name??""));for(let d of n[m]??[])i[d]!==c&&p.before.add(i[d]??"")}),[...l].map(([c,{members:m,stems:p,before:d}])=>{let u=e[m[0]??0]?.name??"",h=m.length===1?u:p.size===1?Vo(u):`${u}, …`;return{name:c,label:h,members:m,depends_on:[...d]}})}var Uo=["failed","running","cancelled","upstream_failed","pending","waiting","succeeded","skipped"];function cc(e){let n=Uo.find(r=>e.some(s=>s.state===r));return n?{state:n,detail:`${j(e.filter(r=>r.state===n).length)} / ${j(e.length)}`}:{detail:o(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}}var mc=48;function dc(e){let n=document.createElement("canvas").getContext("2d");if(!n)return[];let{fontSize:r,fontFamily:s}=getComputedStyle(document.body);return n.font=`600 ${r} ${s}`,e.map(a=>Math.ceil(n.measureText(a).width)+mc)}function pc(e,n,r){let{x:s,y:a}={x:e.x+e.width,y:e.y},i=`M${s} ${a}`;for(let l of[...n,r]){let c=(s+l.x)/2;i+=`C${c} ${a} ${c} ${l.y} ${l.x} ${l.y}`,[s,a]=[l.x+l.width,l.y],i+=l===r?"m-6 -4l6 4l-6 4":`H${s}`}return i}var It=400,Ho=600;function uc({layout:e,boxAt:n}){let r=te(null),s=Gr(r),[a,i]=v(0),[l,c]=v(0);be(()=>{let f=r.current;f?.scrollTo(0,(e.places[0]?.y??0)-f.clientHeight/2)},[e]);let m={x:a-It,y:l-It,width:s.width+3*It,height:s.height+3*It},p=(f,y)=>y.x+y.width>=m.x&&f.x<=m.x+m.width&&Math.max(f.y,y.y)>=m.y&&Math.min(f.y,y.y)<=m.y+m.height,[d,u]=[[],[]];for(let{from:f,to:y,through:g}of e.edges){let[k,N]=[e.places[f],e.places[y]];if(!k||!N||!p(k,N))continue;let M=p(k,k)&&p(N,N)?d:u;M.length<Ho&&(M===d||M.length<Ho/10||e.edges.length<Ho)&&M.push(pc(k,g,N))}let h=({currentTarget:f})=>{i(f.scrollLeft-f.scrollLeft%It),c(f.scrollTop-f.scrollTop%It)};return t("div",{class:"graph",ref:r,tabIndex:0,role:"group","aria-label":o(`Graph
依赖图`),onScroll:h,children:t("div",{style:{width:`${e.width}px`,height:`${e.height}px`},children:[t("svg",{"aria-hidden":!0,width:m.width,height:m.height,viewBox:`${m.x} ${m.y} ${m.width} ${m.height}`,style:{left:`${m.x}px`,top:`${m.y}px`},children:t("path",{d:[...d,...u].join("")})}),e.places.map((f,y)=>{if(!p(f,f))return null;let{name:g,state:k,detail:N,note:M,to:Z,group:ue}=n(y),{tone:ie,icon:$e}=Ze(k??""),Ue={left:`${f.x}px`,top:`${f.y-Ht.height/2}px`,width:`${f.width}px`,height:`${Ht.height}px`};return t("a",{href:Z,class:`vertex ${ie} ${ue?"group":""}`,style:Ue,title:M?`${g}: ${M}`:g,"data-state":k,children:[t(pe,{name:$e}),t("strong",{children:g}),t("small",{children:[k&&A(k),N].filter(Boolean).join(" · ")})]},y)})]})})}function ba({tasks:e,linkOf:n}){return t(W,{label:o(`Tasks
任务`),tall:!0,columns:[{title:o(`Task
任务`),cell:r=>t("a",{href:n(r),children:r.name})},{title:o(`State
状态`),width:160,cell:({state:r})=>r&&t(S,{state:r})},{title:o(`Depends on
依赖`),cell:({depends_on:r=[]})=>r.slice(0,20).join(", ")+(r.length>20?", …":"")}],rows:e,keyOf:({name:r})=>r,empty:""})}function Qn({tasks:e,shape:n,linkOf:r}){let s=e.length>ha,a=x("graph")==="table"?"table":s&&x("graph")!=="all"?"groups":"all",{groups:i,layout:l}=tt(()=>{let u=a==="groups"?ga(e):void 0;return a==="table"?{groups:u,layout:qo([])}:{groups:u,layout:qo(u??e,dc(u?.map(({label:h})=>h)??e.map(({name:h})=>h)))}},[n,a]),c=u=>u.members.flatMap(h=>e[h]??[]),m=u=>{let h=i?.[u];if(h&&h.members.length>1)return{name:h.label,...cc(c(h)),to:D({group:h.name}),group:!0};let f=e[h?.members[0]??u]??{name:""};return{...f,to:r(f),group:!1}},p=i?.find(({name:u})=>u===x("group")),d=[...s?[["groups",o(`Groups
分组`)]]:[],["all",o(`All tasks
全部任务`)],["table",o(`Table
表格`)]];return t("div",{class:"graph-frame",children:[t("div",{class:"card-foot",children:[t("span",{class:"muted",children:o(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}),t(We,{label:o(`Graph
依赖图`),value:a,options:d,onChange:u=>re(D({graph:u,group:null}))})]}),a==="table"?t(ba,{tasks:e,linkOf:r}):t(uc,{layout:l,boxAt:m}),p&&t(ba,{tasks:c(p).sort((u,h)=>Uo.indexOf(u.state??"")-Uo.indexOf(h.state??"")),linkOf:r},p.name)]})}function fc({items:e,state:n,running:r,wait_driver:s}){let a=e?e.find(i=>i.wait)?.wait?.kind:n==="running"?s:void 0;if(!(r>0))return a==="job"||a==="run"||a==="wait"?"other_job":a}function Go(e){let{name:n,depends_on:r,state:s,reason:a,shards:i,done:l,started_at:c,ended_at:m}=e,p=fc(e),d=e.items?.find(h=>h.wait)?.waiting_cause;if(p)return{name:n,depends_on:r,state:"waiting",detail:A(p),note:d&&vn(d)};if(s==="skipped")return{name:n,depends_on:r,state:s,detail:a,note:a};if(e.marked_done)return{name:n,depends_on:r,state:s,detail:o(`Marked as done
标记为完成`)};let u=c&&m?he(E(m)-E(c)):void 0;return{name:n,depends_on:r,state:s,detail:i>1?`${j(l)} / ${j(i)}`:u}}function ya({id:e,job:n}){let{namespace:r,name:s}=Qe(e),a=L("/v1/runs",{namespace:r,job:s,state:"running,succeeded,failed,cancelled",per_page:20}),i=T(n?a:null,{on:["run"],job:e}).data?.items??[],l=x("run")||i[0]?.id,c=T(l?Te(l,"",{brief:!0}):null,y=>({on:["run"],run:l,every:y?.state==="running"?700:void 0})),m=c.data,p=m?.tasks?.map(Go),d=new Map(p?.map(y=>[y.name,y])),u=x("run")&&m?m.version:n?.version,h=u===m?.version?p:n?.spec?.tasks.map(({name:y,depends_on:g,driver:k})=>({...d.get(y)??{name:y,detail:k},depends_on:g}));if(!h)return t(B,{children:o(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)});let f=i.length>0&&t(b,{children:[m&&m.version!==n?.version&&t("span",{class:"muted",children:o(`States are from a run of version {version}
状态来自版本 {version} 的运行`,{version:String(m.version)})}),t(Y,{id:m?.id}),t("select",{"aria-label":o(`Run
运行`),value:x("run"),onChange:y=>re(D({run:y.currentTarget.value})),children:[t("option",{value:"",children:o(`Latest run
最近一次运行`)}),i.map(y=>t("option",{value:y.id,children:[ft(E(y.scheduled_at??y.created_at),Q(e))," · ",A(y.state)]},y.id))]})]});return t(P,{title:o(`Tasks
任务`),actions:f,children:[t(ye,{of:c}),t(Qn,{tasks:h,shape:`${u??0} ${h.length}`,linkOf:y=>m&&d.has(y.name)?kt(m.id,{task:y.name}):Ee(e,"source")})]})}function hc({id:e,block:n}){let r={expr:n.cron,tz:n.timezone},[s,a]=e.split("/"),i=L("/v1/cron",{...r,namespace:s,job:a,n:1,lang:de.value}),l=T(n.cron?i:null).data?.words,c=d=>d&&t(_,{at:d,job:e}),m=n.blackout?.map(({cron:d,duration:u,from:h,to:f},y)=>t("div",{children:d?o(`{cron} for {duration}
{cron}，持续{duration}`,{cron:d,duration:Ye(u)}):[c(h)," – ",c(f)]},y)),p=n.cron&&t(b,{children:[l," ",t("a",{class:"mono",href:L("/ui/cron",r),children:n.cron})]});return t(se,{rows:[[o(`Cron
Cron`),p],[o(`Every
间隔`),Ye(n.every)],[o(`First time
首次时间`),n.from],[o(`Only on
仅限日期`),n.only_on&&[n.only_on,n.otherwise&&`otherwise = ${n.otherwise}`].filter(Boolean).join(", ")],[o(`Specific times
单次时间`),n.at?.length],[o(`Time zone
时区`),n.timezone??"UTC"],[o(`Parameters
参数`),n.params&&t(Je,{of:n.params})],[o(`Jitter
随机延迟`),Ye(n.jitter)],[o(`Overlap
重叠策略`),n.overlap&&A(n.overlap)],[o(`Start deadline
启动期限`),Ye(n.start_deadline)],[o(`From
从`),c(n.not_before)],[o(`Until
至`),c(n.not_after)],[o(`Blackouts
禁止时段`),m]]})}function gc({id:e,shift:n}){let{kind:r,from:s,to:a,affected:i,times:l,timezone:c}=n,m={from:s,to:a,zone:co(c),date:ut(Fe(Date.parse(n.at),c).slice(0,10),{month:"long",day:"numeric"})},p=r==="gap"?l.length>0?o(`The clock change skips a scheduled time. The job runs right after the change:
作业的计划时间落在被跳过的时段内，将在其后立即运行：`):o(`The clock change skips a scheduled time, and the job does not run for it.
作业的计划时间落在被跳过的时段内，不会运行。`):o(`A scheduled time occurs twice. The job runs at:
作业的计划时间会出现两次，实际运行于：`);return t("li",{"data-shift":r,children:[t(S,{state:i?"late":"none",children:A(r)}),t("div",{children:[r==="gap"?o(`On {date} the clocks of {zone} go forward from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨快到 {to}。`,m):o(`On {date} the clocks of {zone} go back from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨回到 {to}。`,m)," ",i?p:o(`No scheduled time is affected.
不影响此作业。`)," ",t("span",{class:"spaced",children:l.map(d=>t(_,{at:d,job:e},d))})]})]})}function va(e){let n=a=>e.reduce((i,l)=>i+(l[a]??0),0),[r,s]=[n("excluded"),n("blackout")-n("excluded")];return[o(`due {n} time|due {n} times
计划 {n} 次`,{n:n("count")}),s>0?o(`{n} in a blackout
{n} 次在禁止时段内`,{n:s}):"",r>0?o(`{n} excluded by the calendar
{n} 次被日历排除`,{n:r}):""].filter(Boolean)}var ka=e=>[ut(e.date,{dateStyle:"full"}),...va([e])].join(" · "),wa={ArrowLeft:-1,ArrowRight:1,ArrowUp:-7,ArrowDown:7};function bc({calendar:{days:e,changes:n},chosen:r,today:s}){let a=Math.max(...e.map(p=>p.count)),i=Array.from({length:12},(p,d)=>e.filter(({date:u})=>Number(u.slice(5,7))===d+1)),l=Array.from({length:7},(p,d)=>ut(`2024-01-0${d+1}`,{weekday:"narrow"})),c=p=>{let d=r&&p.key in wa?e[e.indexOf(r)+(wa[p.key]??0)]:void 0;d&&(p.preventDefault(),Oe({day:d.date}),p.currentTarget.querySelector(`[value="${d.date}"]`)?.focus())},m=(p,d)=>{let u=n.find(({date:y})=>y===p.date),h=[p.count-p.blackout>a/2?"due most":p.count>p.blackout&&"due",p.blackout>0&&"hatched",u&&"shift"],f=ka(p)+(u?` · ${A(u.kind)}`:"");return t("button",{value:p.date,class:h.filter(Boolean).join(" "),style:d===0?{gridColumnStart:new Date(p.date).getUTCDay()||7}:void 0,title:f,"aria-label":f,"aria-pressed":p===r,"aria-current":p.date===s?"date":void 0,tabIndex:p===r?0:-1,onClick:()=>Oe({day:p.date}),children:d+1},p.date)};return t("div",{class:"year",onKeyDown:c,children:i.map((p,d)=>t("div",{class:"month",children:[t("h3",{children:p[0]&&ut(p[0].date,{month:"long"})}),l.map((u,h)=>t("small",{"aria-hidden":!0,children:u},h)),p.map(m)]},d))})}function yc({id:e,day:n}){let r=n.times??[];return t("div",{class:"day","aria-live":"polite",children:[t("strong",{children:ka(n)}),t("span",{class:"spaced",children:[r.map(({time:s,blackout:a,excluded:i})=>t("span",{class:a?"tag hatched":"tag",children:[t(_,{at:s,job:e})," ",a&&A(i?"calendar":"blackout")]},s)),n.count>r.length&&o(`and {n} more
另有 {n} 项`,{n:n.count-r.length})]})]})}function wc({id:e}){let n=Fe(sn.value,Q(e)).slice(0,10),r=Pe("year")||Number(n.slice(0,4)),s=Ar.value==="job"?null:Q(),a=T(H(e,"/calendar",{year:r,tz:s}),{on:["job"],job:e,every:36e5}),i=(p,d)=>t("a",{class:"button icon-button",href:D({year:r+p,day:null}),"aria-label":d,title:d,children:t(pe,{name:p<0?"left":"right"})}),l=a.data?.days??[],c=l.find(({date:p})=>p===x("day"))??l.find(({date:p})=>p===n)??l[0],m=t(b,{children:[t("span",{class:"muted",children:[va(l).join(" · ")," · ",o(`dates in {zone}
按 {zone} 日期`,{zone:co(a.data?.timezone??"")})]}),i(-1,o(`Previous year
上一年`)),i(1,o(`Next year
下一年`))]});return t(P,{title:r,actions:m,children:t(z,{of:a,children:p=>t(b,{children:[c&&t(yc,{id:e,day:c}),t(bc,{calendar:p,chosen:c,today:n}),t("ul",{class:"legend card-foot","aria-label":o(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch day-due"})," ",A("due")]}),t("li",{children:[t("span",{class:"swatch hatched"})," ",l.some(d=>d.excluded)?o(`excluded by the calendar, or in a blackout
被日历排除，或在禁止时段内`):A("blackout")]}),t("li",{children:[t("span",{class:"swatch shift"})," ",o(`clock change
时钟调整`)]}),t("li",{children:o(`Past days are calculated from the current version. The ledger shows the actual outcomes.
过去的日期按当前版本推算，实际结果请见台账。`)})]}),t("ul",{class:"list shifts",children:p.changes.map(d=>t(gc,{id:e,shift:d},`${d.at} ${d.timezone}`))}),p.notes?.map(d=>t(w,{tone:"info",children:d},d))]})})})}function xa({id:e,job:n}){let r=n?.spec?.schedules??[];return n?r.length===0?t(B,{children:o(`The job has no schedule. It is started manually, by a trigger, or after another job.
没有计划：由手动、触发器或上游作业启动。`)}):t(b,{children:[r.map((s,a)=>t("div",{class:"card padded",children:t(hc,{id:e,block:s})},a)),t(wc,{id:e})]}):t(B,{children:o(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)})}function Ta({id:e}){let n=x("form")==="json"?"json":"hcl",r=T(H(e,"/source",{version:Pe("version")||null,form:n}),{on:["job"],job:e}),s=r.data,a=[["hcl",o(`Original source
应用时的原文`)],["json",o(`Effective settings
实际生效`)]];return t(P,{title:s?[o(`Version {version}
版本 {version}`,{version:String(s.version)}),s.file].filter(Boolean).join(" · "):o(`Source
源码`),actions:t(We,{label:o(`Source
源码`),value:n,options:a,onChange:i=>re(D({form:i}))}),class:"source",children:t(z,{of:r,children:({text:i,verified:l})=>t(b,{children:[!l&&t(w,{tone:"info",children:o(`This source uses variables, so it cannot be compared with the job's effective settings.
此配置块使用了变量，无法与实际生效的内容核对。`)}),t(Pn,{label:o(`Source
源码`),text:i})]})})})}function Ca(e){let n=[],[r,s]=[0,0],a=-1;for(let i of e.split(`
`)){let l=/^@@ -(\d+)(?:,\d+)? \+(\d+)/.exec(i),c=i.slice(1).replace(/\r$/,"");if(l)a>=0&&n.push({changed:!1}),[r,s,a]=[Number(l[1]),Number(l[2]),n.length];else{if(a<0)continue;i.startsWith("-")?n.push({left:{line:r++,text:c},changed:!0}):i.startsWith("+")?(n[a++]??={changed:!0}).right={line:s++,text:c}:i.startsWith(" ")&&(a=n.push({left:{line:r++,text:c},right:{line:s++,text:c},changed:!1}))}}return n}var Qo=2e3;function _a({side:e,change:n}){return t(b,{children:[t("td",{class:"number",children:e?.line}),t("td",{class:e?n:"absent",children:e?.text})]})}function vc({diff:e}){let n=Ca(e.unified);if(n.length+e.changes.length===0)return t(B,{children:o(`These versions are identical.
两个版本相同。`)});let r=({version:s})=>t(b,{children:[t("td",{class:"number"}),t("th",{scope:"col",children:o(`Version {version}
版本 {version}`,{version:String(s)})})]});return t(b,{children:[t("table",{class:"diff","aria-label":o(`Source
源码`),children:[t("thead",{children:t("tr",{children:[r(e.from),r(e.to)]})}),t("tbody",{children:n.slice(0,Qo).map(({left:s,right:a,changed:i},l)=>t("tr",{children:[t(_a,{side:s,change:i?"removed":""}),t(_a,{side:a,change:i?"added":""})]},l))})]}),n.length>Qo&&t(B,{children:o(`and {n} more
另有 {n} 项`,{n:n.length-Qo})}),!e.verified&&t(w,{tone:"info",children:o(`The source of a version uses variables, so it cannot be compared with the job's effective settings. The attributes below are the effective settings.
配置块使用了变量，无法与实际生效的内容核对。下列属性为实际生效的内容。`)}),t(un,{changes:e.changes})]})}function kc({id:e,version:n,current:r}){let s=H(e,"/diff",{from:r,to:n}),a=T(s);return a.data&&a.of===s?t(F,{action:Jr(e,n,a.data.changes)}):null}function xc({id:e,versions:n,deleted:r}){let[s=0]=n,a=Pe("to")||s,i=Pe("from")||(n.find(p=>p<a)??a),l=T(H(e,"/diff",{from:i,to:a})),c=(p,d,u)=>t("select",{name:p,"aria-label":d,value:u,onChange:h=>re(D({from:i,to:a,[p]:h.currentTarget.value})),children:n.map(h=>t("option",{value:h,children:o(`Version {version}
版本 {version}`,{version:String(h)})},h))}),m=t(b,{children:[c("from",o(`From
从`),i),"→",c("to",o(`To
到`),a),[...new Set([i,a])].filter(p=>r||p!==s).map(p=>t(kc,{id:e,version:p,current:s},p))]});return t(P,{title:o(`Changes
变更`),actions:m,children:n.length===1?t(B,{children:o(`This job has only one version.
目前只有一个版本。`)}):t(z,{of:l,children:p=>t(vc,{diff:p})})})}function Tc({summary:e,rollback_of:n}){return[n&&o(`rollback to version {version}
回滚到版本 {version}`,{version:String(n)}),e].filter(Boolean).join(": ")}var Cc=e=>[{title:o(`Version
版本`),width:160,cell:({version:n,deleted_at:r,deleted_by:s})=>t("span",{class:"spaced",children:[t("a",{href:D({to:n,from:null}),children:o(`Version {version}
版本 {version}`,{version:String(n)})}),r&&t("span",{title:ke(s),children:t(S,{state:"deleted"})})]})},{title:o(`Applied
应用时间`),width:ee,cell:n=>t(_,{at:n.created_at,job:e})},{title:o(`By
操作者`),cell:({by:n})=>n&&t(xo,{of:n})},{title:o(`What changed
变更内容`),cell:n=>t($,{text:Tc(n),job:e})},{title:o(`File
文件`),show:"minor",width:170,cell:({version:n,file:r})=>t("a",{href:Ee(e,"source",{version:n}),title:r,children:r??o(`Source
源码`)})},{title:o(`Commit
提交`),show:"minor",width:160,cell:({commit:n})=>n&&t($,{text:ko(n)})}];function Sa({id:e,job:n}){let r=T(H(e,"/versions"),{on:["job"],job:e});return t(z,{of:r,children:({items:s})=>t(b,{children:[t(_e,{of:r.data}),t(W,{label:o(`Versions
版本`),columns:Cc(e),rows:s,keyOf:({version:a})=>String(a),isCurrent:({version:a})=>a===(Pe("to")||s[0]?.version),empty:""}),t(xc,{id:e,versions:s.map(({version:a})=>a),deleted:!n})]})})}V(["Backfills","回填"],["Graph","依赖图"],["History","历史"],["Schedule","计划"],["Source","源码"],["Versions","版本"]);var Pa=[{name:"history",title:"History",View:ua},{name:"graph",title:"Graph",View:ya},{name:"schedule",title:"Schedule",View:xa},{name:"backfills",title:"Backfills",View:ra},{name:"versions",title:"Versions",View:Sa},{name:"source",title:"Source",View:Ta}];function _c({id:e,job:n}){let r=l=>l&&t("span",{class:"spaced",children:l.map(c=>t(wn,{id:`${n.namespace}/${c}`},c))}),s=!n.paused&&!n.shadow&&n.next&&t(b,{children:[t(_,{at:n.next,job:e})," · ",t(_t,{at:n.next,job:e})]}),a=n.spec?.tasks.flatMap(({name:l,shards:c})=>typeof c?.max_failures=="number"?`${l}: ${c.max_failures}`:[]),i=n.paused&&t(b,{children:[t(_,{at:n.paused_at,job:e})," ",ke(n.pause?.by)]});return t(se,{rows:[[o(`Schedule
计划`),(n.schedules.length>0||!(n.after??n.triggers))&&t(Ur,{job:n})],[o(`Triggers
触发器`),n.triggers?.map(Hr).join(" · ")],[o(`Overlap applies per
重叠策略的分组参数`),n.spec?.overlap_by?.join(", ")],[o(`Limit of failed shards
失败分片上限`),a?.slice(0,10).join(", ")],[o(`Next
下次触发`),s],[n.next_delayed?.trigger==="repeat"?o(`Next repeat
下次循环`):o(`Delayed run
延迟运行`),n.next_delayed&&t("a",{href:kt(n.next_delayed.id),children:t(_,{at:n.next_delayed.not_before,job:e})})],[o(`Paused
暂停于`),i],[o(`Paused until
暂停至`),n.resumes_at&&t(_,{at:n.resumes_at,job:e})],[o(`Pause reason
暂停原因`),n.pause?.reason],[o(`Shadow mode
影子模式`),n.shadow&&o(`Scheduled times are recorded, but no run starts.
只记录计划时间，不启动运行。`)],[o(`Last success
上次成功`),t(_,{at:n.stats?.last_success_at,job:e})],[o(`Version
版本`),n.version],[Pc(n.after_when),r(n.after)],[o(`Followed by
下游作业`),r(n.followed_by)],[o(`Labels
标签`),n.labels&&t(Je,{of:n.labels,to:l=>L("/ui/jobs",{label:l})})]]})}function Sc({id:e,tab:n}){let r=T(H(e),{on:["job","run","fire"],job:e}),s=T(r.error?.status===404?H(e,"/versions"):null).data,a=Pa.find(({name:u})=>u===n);if(!a)return t(Nr,{});let i=r.data,l=i?[i]:[],{namespace:c,name:m}=Qe(e),p=i&&t(b,{children:[t(F,{primary:!0,action:Ir(l),shortcut:"r"}),t(F,{action:i.paused?Or(l):Er(l)}),t(F,{action:Fr(l)}),t("a",{class:"button",href:L("/ui/edit",{job:e}),children:[t(pe,{name:"edit"}),o(`Edit
编辑`)]}),t(F,{action:Mr(l)})]}),d=i?t(Xr,{job:i}):s&&t(S,{state:"deleted"});return t(I,{title:`${X(e)} · ${o(a.title)}`,heading:t(st,{id:e}),aside:d,actions:p,zone:Q(e),children:[!s&&t(ye,{of:r}),s&&t(w,{tone:"warn",children:[o(`This job has been deleted. Only its history is kept.
此作业已删除，仅保留其历史记录。`)," ",t("a",{href:Ee(e,"versions"),children:o(`Restore a version
恢复某个版本`)})]}),i?.description&&t("p",{class:"description",children:i.description}),i&&t(_c,{id:e,job:i}),i&&t(Gs,{job:i}),i??s?t(b,{children:[t("nav",{class:"tabs","aria-label":o(`Views of the job
作业视图`),children:[Pa.map(u=>t("a",{href:Ee(e,u.name),"aria-current":u===a?"page":void 0,children:o(u.title)},u.name)),t("a",{class:"away",href:L("/ui/timeline",{ns:c,job:m}),children:o(`Timeline
时间线`)}),t("a",{href:vr(e),children:o(`Ledger
台账`)})]}),t(a.View,{id:e,job:i})]}):!r.error&&t(we,{})]})}function Pc(e){return e==="any"?o(`Runs after any of
上游作业（任一）`):e==="same_day"?o(`Runs for each day after
上游作业（同一天）`):o(`Runs after
上游作业`)}function La({name:e,label:n}){let r=Q(),s=mt(x(e),fe()),a=({currentTarget:{value:l}})=>{let c=mt(`${l}Z`,0);c&&Oe({...Br,[e]:nt(Rr(c,r))})},i=s?Fe(s,r).slice(0,16):"";return t("input",{type:"datetime-local",name:e,"aria-label":n,defaultValue:i,onChange:a},`${r} ${kr.value}`)}var Ra=["-1h","-12h","-24h","-7d","-30d"];function Xn(){let e=x("from"),n=x("to")!==""||e!==""&&!Ra.includes(e),r=s=>{let a=mt(e,fe())||mt("-24h",fe()),i=l=>nt(Math.ceil(l/6e4)*6e4);re(pt(s==="custom"?{from:i(a),to:i(fe())}:{from:s,to:null}))};return t(b,{children:[t("select",{name:"period","aria-label":o(`Period
时间范围`),value:n?"custom":e,onChange:s=>r(s.currentTarget.value),children:[t("option",{value:"",children:o(`Any time
不限时间`)}),Ra.map(s=>t("option",{value:s,children:o(`Last {duration}
最近{duration}`,{duration:he(Tt(s))})},s)),t("option",{value:"custom",children:o(`Custom range
自定义…`)})]}),n&&t("span",{class:"range",children:[t(La,{name:"from",label:o(`From
从`)}),"–",t(La,{name:"to",label:o(`To
到`)})]})]})}function Lc(e){let n=typeof e=="string"&&/^(\s*[=+\-@＝＋－＠]|[\t\r\n])/.test(e)?`'${e}`:String(e??"");return/[",;\t\r\n]/.test(n)?`"${n.replaceAll('"','""')}"`:n}function Aa(e){return`\uFEFF${e.map(n=>`${n.map(Lc).join()}\r
`).join("")}`}var Rc=1e5,Ac=999,Na=["scheduled_at","until","count","namespace","job","version","outcome","reason","result","started_at","ended_at","run_id"],Nc=e=>[...Na.map(n=>({count:1,...e})[n]),(e.failure??e.cause)?.text];async function $c(e){let n=[],r,s;do{let i=await xr(L("/v1/fires",{...e,per_page:Ac,page_token:r}));n.push(...i.items.map(Nc)),r=i.next_page_token,s=i.incomplete??s}while(r&&n.length<Rc);let a=document.createElement("a");a.href=URL.createObjectURL(new Blob([Aa([[...Na,"cause"],...n])],{type:"text/csv"})),a.download=r?`ledger-newest-${n.length}.csv`:"ledger.csv",a.click(),URL.revokeObjectURL(a.href),r&&Me(o(`The file contains the newest {n} rows. Choose a shorter period to export the others.
文件包含最新的 {n} 行。其余请缩短时间范围后导出。`,{n:n.length})),s&&Me(Zr(s))}function $a({filter:e}){let[n,r]=v(!1);return t("button",{onClick:()=>{n||(r(!0),$c(e).catch(a=>Me(U(a).message)).finally(()=>r(!1)))},"aria-disabled":n,children:[t(pe,{name:"download"}),n?o(`Loading…
加载中…`):"CSV"]})}var Zn=e=>qn(C(e),e.scheduled_at);function Ec({outcome:e,result:n,scheduled_at:r,started_at:s}){return!e&&E(r)>fe()?"committed":n??(e==="ran"&&s?"running":e)}function Oc({fire:e}){return t("span",{class:"spaced",children:[t(gn,{state:Ec(e),reason:e.reason}),e.count!==void 0&&e.count>1&&t("a",{href:D({open:Zn(e)}),children:["×",j(e.count)]}),!!e.healed&&t(S,{state:"healed"})]})}var Fc=()=>[{title:o(`Due
计划时间`),width:ee,cell:e=>t("a",{href:D({open:Zn(e)}),children:t(_,{at:e.scheduled_at,job:C(e)})})},{title:o(`Job
作业`),share:20,cell:e=>t(ve,{id:C(e)})},{title:o(`Outcome
结果`),width:250,cell:e=>t(Oc,{fire:e})},{title:o(`Cause
原因`),cell:e=>t(Pt,{of:e,job:C(e)})},{title:o(`Duration
耗时`),width:90,show:"wide",cell:e=>t(ze,{from:e.started_at,to:e.ended_at})},{title:o(`Run
运行`),width:134,show:"minor",cell:e=>t(Y,{id:e.run_id??e.healed_by})}],jc=["succeeded","failed","skipped","cancelled","ran","undecided"],Dc=[...jo,"lost"];function Ic(){let{job:e,q:n,label:r}=rt();return[x("ns").trim(),e,n&&`*${n}*`,...r].filter(Boolean).join(" ")||o(`All jobs
所有作业`)}function Jc(){let e={...rt(),...Object.fromEntries(["outcome","reason","from","to"].map(a=>[a,x(a)]))},n=ae("/v1/fires",e,{on:["fire","run"]}),r=ht(n,Zn),s=t(b,{children:[t(dt,{selection:r,actions:[Wn(r.rows)]}),r.rows.length===0&&t(F,{action:zn(rt(),Ic(),Q())}),t($a,{filter:e})]});return t(I,{title:o(`Ledger
台账`),fill:!0,actions:s,children:[t(Le,{children:[t(yn,{}),t(Be,{name:"outcome",label:o(`Outcome
结果`),all:o(`Any outcome
所有结果`),words:jc}),t(Be,{name:"reason",label:o(`Reason
原因`),all:o(`Any reason
所有原因`),words:Dc}),t(Xn,{})]}),t(Rt,{list:n,label:o(`Ledger
台账`),columns:Fc(),keyOf:Zn,selection:r,empty:o(`No due time matches the filter.
没有符合条件的记录。`)}),t(Vn,{})]})}var Xo=["draining","maintenance","standby"],Ea=(e,n)=>e.map(({name:r})=>({name:r,requires:{to:"administer"},perform:async s=>O("PUT",Bt(r,"/status"),n(s))})),Ut=(e,n=1/0)=>({verb:o(`Drain
排空`),icon:"pause",dangerous:!0,body:t(b,{children:[t("p",{children:o(`The node gets no new tasks. Tasks that have not started move to other nodes.
节点不再接收新任务，尚未启动的任务将转移到其他节点。`)}),e.filter(r=>r.status==="ready"&&!r.no_jobs).length>=n&&t(w,{tone:"warn",children:o(`No node would be left to run tasks, so no job could start.
将没有节点可接收任务，任何作业都无法启动。`)}),e.some(r=>r.needed_for_quorum)&&t(w,{tone:"warn",children:o(`If you stop this node now, the cluster loses its quorum and starts no jobs.
如果现在停止此节点，集群将失去法定人数，无法启动任何作业。`)}),t(J,{name:"deadline",label:o(`Deadline
截止期限`),placeholder:"30m",hint:o(`Tasks that are still running after this time are stopped and restarted on other nodes. Leave empty to let them finish.
届时仍在运行的任务将被终止并在其他节点启动。留空则等待其结束。`)}),t(Ce,{name:"force",label:o(`Stop running tasks immediately
立即终止运行中的任务`)}),t(ne,{name:"status",label:o(`Node status
显示状态`),options:Xo.map(r=>[r,A(r)])})]}),targets:Ea(e.filter(r=>r.status!=="left"),r=>({status:Xo.find(s=>s===G(r,"status")),deadline:_n(r,"deadline","30m"),force:r.has("force")}))}),Gt=e=>({verb:o(`Return to service
重新启用`),icon:"play",body:t("p",{children:o(`The node gets new tasks again.
节点将重新接收任务。`)}),targets:Ea(e.filter(n=>[...Xo,"faulty"].includes(n.set_status)),()=>({status:"ready"}))});V(["manual","手动"]);function Zo({run:e}){return e.delayed_until?t(S,{state:"delayed"}):t(S,{state:e.state==="pending"&&E(e.scheduled_at)>fe()?"committed":e.state})}var Ko=()=>[{title:o(`Run
运行`),width:134,cell:e=>t(Y,{id:e.id})},{title:o(`Job
作业`),share:20,cell:e=>t(ve,{id:C(e)})},{title:o(`State
状态`),width:124,cell:e=>t(Zo,{run:e})},{title:o(`Due
计划时间`),width:ee,cell:e=>t(_,{at:e.for??e.scheduled_at??(Yo(e)?e.not_before:e.created_at),job:C(e)})},{title:o(`Duration
耗时`),width:90,show:"minor",cell:e=>t(ze,{from:e.started_at,to:e.ended_at})},{title:o(`Trigger
触发方式`),width:100,show:"wide",cell:e=>A(e.trigger)},{title:o(`Nodes
节点`),width:140,show:"wide",cell:e=>t(at,{names:e.nodes})},{title:o(`Cause
原因`),show:"minor",cell:e=>t(Pt,{of:e,job:C(e)})}];function Mc(){let e={...rt(),...Object.fromEntries(["state","trigger","node","from","to"].map(s=>[s,x(s)]))},n=ae("/v1/runs",e,{on:["run"]}),r=ht(n,s=>s.id);return t(I,{title:o(`Runs
运行`),fill:!0,actions:t(dt,{selection:r,actions:[Tn(r.rows),Cn(r.rows)]}),children:[t(Le,{children:[t(yn,{}),t(bn,{name:"node",label:o(`Node
节点`)}),t(Be,{name:"state",label:o(`State
状态`),all:o(`Any state
所有状态`),words:["pending","running","succeeded","failed","cancelled"]}),t(Be,{name:"trigger",label:o(`Trigger
触发方式`),all:o(`Any trigger
所有触发方式`),words:["schedule","manual","after","notify","boot","path","call","job","delayed","repeat","heal","backfill"]}),t(Xn,{})]}),t(Rt,{list:n,label:o(`Runs
运行`),columns:Ko(),keyOf:s=>s.id,selection:r,empty:o(`No run matches the filter.
没有符合条件的运行。`)})]})}var Yo=({trigger:e})=>e==="delayed"||e==="repeat";var Bc=e=>[2,10,50].filter(n=>e>=n).length;function Oa(){let e=T("/v1/nodes/rtt",{on:["node"],every:1e4});return t(P,{title:o(`Round trips, in milliseconds
往返时延（毫秒）`),children:t(z,{of:e,children:({nodes:n,rtt_ms:r,regions:s})=>t("div",{class:"round-trips",tabIndex:0,role:"group","aria-label":o(`Round trips, in milliseconds
往返时延（毫秒）`),children:[t("table",{children:[t("thead",{children:t("tr",{children:[t("td",{}),n.map(a=>t("th",{scope:"col",children:a},a))]})}),t("tbody",{children:n.map((a,i)=>t("tr",{children:[t("th",{scope:"row",children:a}),r[i]?.map((l,c)=>t("td",{class:"ticking","data-shade":l===null||i===c?void 0:Bc(l),children:i===c?"":l?.toFixed(l<10?1:0)??"?"},c))]},a))})]}),t("p",{class:"spaced",children:s.map(({regions:a,rtt_ms:i})=>t("span",{class:"tag ticking",children:[a.join(" ↔ ")," ",i.toFixed(1)]},a.join()))})]})})})}var Fa=["region","label","version"],Da=e=>({region:o(`Region
区域`),label:o(`Label
标签`),version:o(`Version
版本`)})[e];function zc({by:e,name:n}){return n?e==="version"?t("span",{title:n,children:n}):t("a",{class:"name",href:pt({region:null,label:null,[e]:n}),title:n,children:n}):t(ge,{})}function ja({by:e,name:n,states:r,n:s}){if(s===0)return t(b,{children:"0"});let a=t(S,{state:r.at(-1)??"",children:j(s)});return e==="version"||!n?a:t("a",{href:pt({q:null,region:null,label:null,[e]:n,state:r.join()}),children:a})}var Wc=e=>[{title:Da(e),cell:({name:n})=>t(zc,{by:e,name:n})},{title:o(`Ready
就绪`),width:130,cell:({ready:n,nodes:r})=>`${j(n)} / ${j(r)}`},{title:o(`Unreachable
失联`),width:120,cell:({name:n,unreachable:r})=>t(ja,{by:e,name:n,states:["suspect","down"],n:r})},{title:o(`Faulty
故障`),width:100,show:"minor",cell:({name:n,faulty:r})=>t(ja,{by:e,name:n,states:["faulty"],n:r})},{title:o(`Out of service
已停用`),width:110,show:"minor",cell:n=>j(n.out_of_use)},{title:o(`Running
运行中`),width:90,show:"minor",cell:({running:n})=>j(n)},{title:o(`Load
负载`),width:240,cell:({load:n,capacity:r})=>t(Re,{used:n,limit:r})}];function Ia({summary:e}){let n=Fa.find(i=>i===x("by"))??"region",r=o(`Workers: {ready} of {n} ready
工作节点：共 {n} 个，{ready} 个就绪`,{ready:e.workers.ready,n:e.workers.nodes}),s=Fa.map(i=>[i,Da(i)]),a=e[`${n}s`];return t(P,{title:r,class:"worker-totals",actions:t(We,{label:o(`Group by
分组方式`),value:n,options:s,onChange:i=>Oe({by:i})}),children:[t(W,{label:r,columns:Wc(n),rows:a,keyOf:({name:i})=>i,empty:o(`None yet.
暂无。`)}),e.truncated&&a.length>=100&&t(w,{tone:"info",children:o(`Only the 100 largest groups are shown.
仅显示最大的 100 个分组。`)})]})}V(["leader","主节点"],["worker","工作节点"]);var Yn={on:["node","leader"],every:1e3},eo=(e={})=>T(L("/v1/nodes/summary",e),{on:["node"],every:3e3}),to=e=>e&&e.servers.ready_for_jobs+e.workers.ready_for_jobs,Kn=e=>e.worker?o(`worker
工作节点`):e.leader?o(`leader
主节点`):e.voter?o(`voter
投票者`):o(`non-voter
无投票权`),er=({region:e,zone:n})=>[e,n].filter(Boolean).join(" / ");function tr({node:e}){if(!e.lease_until)return t(ge,{});let n=E(e.lease_until)-fe();return n>0?t("span",{class:"ticking",children:he(n)}):t(S,{state:"down",children:o(`expired
已过期`)})}function nr({node:e}){let n=Tt(e.clock_offset??"");return Number.isNaN(n)?t(ge,{}):t("span",{class:"ticking",children:(n<=-.5?"−":"+")+he(n)})}var or=({node:e})=>e.no_jobs?t(b,{children:o(`no jobs
不运行作业`)}):t(Re,{used:e.load,limit:e.capacity});function Ja({total:e=0,available:n=0}){return e?t(Re,{used:e-n,limit:e,text:`${Math.round((1-n/e)*100)}%`}):t(ge,{})}function rr({node:{name:e,fault:n,set_status:r,measured:s}}){return!n||r!=="faulty"&&!s?.probe?.error?null:t(w,{tone:"bad",children:o(`Tasks fail to start on node {node}: {why}
节点 {node} 无法启动任务：{why}`,{node:e,why:n.reason})})}var Ma=()=>[{title:o(`Node
节点`),cell:({name:e})=>t("a",{class:"name",href:wr(e),title:e,children:e})},{title:o(`Status
状态`),width:130,cell:e=>t(S,{state:e.status})},{title:o(`Role
角色`),width:84,cell:e=>e.leader?t("strong",{children:Kn(e)}):Kn(e)},{title:o(`Load
负载`),width:180,cell:e=>t(or,{node:e})},{title:o(`Running
运行中`),width:80,show:"minor",cell:e=>j(e.running)},{title:o(`Memory
内存`),width:150,show:"wide",cell:({measured:e})=>t(Ja,{total:e?.memory_total,available:e?.memory_available})},{title:o(`Disk
磁盘`),width:150,show:"wide",cell:({measured:e})=>t(Ja,{total:e?.disk_total,available:e?.disk_available})},{title:o(`Lease
租约`),width:116,show:"minor",cell:e=>t(tr,{node:e})},{title:o(`Clock
时钟偏差`),width:90,show:"wide",cell:e=>t(nr,{node:e})},{title:o(`Region
区域`),show:"minor",cell:e=>er(e)||t(ge,{})},{title:o(`Version
版本`),show:"minor",cell:({version:e})=>t("span",{title:e,children:e})}],qc=100,Vc=["ready","suspect,down","faulty","draining","maintenance","standby","left"];function Hc({summary:e}){let{q:n,label:r}=rt(),s={q:n,label:r,region:x("region").trim(),state:x("state")},a=eo(s).data?.workers,i=L("/v1/nodes",{role:"worker",...s,page_token:x("page"),per_page:qc}),l=T(i,Yn),c=ht(l,({name:d})=>d),m=l.data?.next_page_token,p=l.data?.items.length??0;return t(P,{title:o(`Workers
工作节点`),class:"workers",actions:t(dt,{selection:c,actions:[Ut(c.rows,to(e)),Gt(c.rows)]}),children:[t(Le,{children:[t(Ke,{name:"q",label:o(`Filter by name
按名称筛选`),main:!0}),t(Ke,{name:"region",label:o(`Region
区域`)}),t(Ke,{name:"label",label:o(`Label: key=value
标签：键=值`)}),t(Be,{name:"state",label:o(`Status
状态`),all:o(`Any state
所有状态`),words:Vc})]}),t(ye,{of:l}),t(W,{label:o(`Workers
工作节点`),columns:Ma().filter(({title:d})=>d!==o(`Role
角色`)),rows:l.data?.items??(l.error&&[]),outdated:l.of!==i,keyOf:({name:d})=>d,selection:c,empty:o(`No worker matches.
没有符合条件的工作节点。`)},i),t("div",{class:"pager",children:[p>0&&a&&t("span",{children:o(`Showing {shown} of {n} worker|Showing {shown} of {n} workers
显示 {shown} 个，共 {n} 个工作节点`,{shown:p,n:a.nodes+a.left})}),m&&t("a",{href:D({page:m}),children:o(`Next page
下一页`)}),x("page")&&t("a",{href:D({page:null}),children:o(`First page
第一页`)})]})]})}function Uc(){let e=T("/v1/nodes?role=server&per_page=1000",Yn),n=eo().data,r=ht(e,({name:s})=>s);return t(I,{title:o(`Nodes
节点`),actions:t(dt,{selection:r,actions:[Ut(r.rows,to(n)),Gt(r.rows)]}),children:[t(ye,{of:e}),e.data?.items.map(s=>t(rr,{node:s},s.id)),t(W,{label:o(`Nodes
节点`),columns:Ma(),rows:e.data?.items??(e.error&&[]),keyOf:({name:s})=>s,selection:r,empty:""}),n&&n.workers.nodes+n.workers.left>0&&t(b,{children:[t(Ia,{summary:n}),t(Hc,{summary:n})]}),t(Oa,{})]})}function Gc({error:{kind:e,namespace:n,job:r,text:s,fix:a,since:i,more:l}}){return t(w,{tone:"warn",children:[t("div",{class:"spaced",children:[t("strong",{children:A(e)}),t(_,{at:i}),n&&r&&t(ve,{id:C({namespace:n,job:r})})]}),t("div",{children:St(s)}),t("div",{children:o(`Suggested fix: {fix}
建议的处理方法：{fix}`,{fix:a})}),l&&t("div",{children:o(`Further errors of this kind: {more}
另有 {more} 个同类错误`,{more:l})})]})}function Ba({total:e,available:n}){return t(Re,{used:e-n,limit:e,text:`${Wt(e-n)} / ${Wt(e)}`})}var sr=(e=[])=>e.length>0&&e.map(n=>t("div",{children:n},n)),za=({job:e,task:n,node:r,error:s})=>`${e}/${n} · ${s??r}`;function Qc({node:{name:e,fault:n,measured:r,quarantined:s}}){let a=T(s?Bt(e,"/details"):null,{on:["node","run"]}).data,i=r?.probe;return!n&&!s?null:t("div",{class:"card padded",children:t(se,{rows:[[o(`Failed starts
失败的启动`),sr([...new Set(n?.failed.map(za))])],[o(`Successful starts on other nodes
其他节点上成功的启动`),sr([...new Set(n?.worked?.map(za))])],[o(`Latest probe
最近一次探测`),n&&i?.fault===n.index&&(i.error??A("succeeded"))],[o(`Quarantined tasks
已隔离的任务`),sr(a?.quarantined.map(({job:l,task:c,reason:m})=>`${l}/${c} · ${m}`))]]})})}function Xc({node:e}){let n=e.measured,r=e.status_set_at&&t(b,{children:[A(e.set_status)," · ",t(_,{at:e.status_set_at})," ",ke(e.status_set_by)]});return t(b,{children:[t("div",{class:"card padded",children:t(se,{rows:[[o(`Load
负载`),t(or,{node:e})],[o(`Processors
处理器`),n&&t(Re,{used:n.average,limit:n.cores,text:`${n.average.toFixed(2)} / ${n.cores}`})],[o(`Memory
内存`),n&&t(Ba,{total:n.memory_total,available:n.memory_available})],[o(`Disk
磁盘`),n&&t(Ba,{total:n.disk_total,available:n.disk_available})]]})}),t(se,{rows:[[o(`Role
角色`),Kn(e)],[o(`Status
状态`),r],[o(`Deadline
截止期限`),e.evict_at&&t(_,{at:e.evict_at})],[o(`Last contact
最近联系`),t(_t,{at:e.last_contact})],[o(`Lease
租约`),t(tr,{node:e})],[o(`Clock
时钟偏差`),t(nr,{node:e})],[o(`Log index
日志索引`),!e.worker&&e.applied_index&&t("span",{class:"ticking",children:j(e.applied_index)})],[o(`Address
地址`),e.http],[o(`Join token
加入令牌`),e.enrollment?.token],[o(`Namespaces
命名空间`),e.enrollment?.namespaces.join(", ")],[o(`Region
区域`),er(e)],[o(`Version
版本`),[e.version,e.os,e.arch].filter(Boolean).join(" · ")],[o(`Joined
加入时间`),t(_,{at:e.joined_at})],[o(`Last crash
最近一次崩溃`),e.crashes&&t(_,{at:e.crashes.at(-1)})],[o(`Certificate expiry
证书到期时间`),n?.findings?.expiries?.map(({subject:s,until:a})=>t("div",{children:[t(_,{at:a})," ",t("small",{children:s})]},s))],[o(`Labels
标签`),e.labels&&t(Je,{of:e.labels})]]}),n?.disk_nearly_full&&t(w,{tone:"warn",children:n.output_cut?o(`The disk is full: output of jobs is not stored.
磁盘已满，作业输出不再保存。`):o(`The disk is nearly full.
磁盘即将写满。`)}),n?.backup_error&&t(w,{tone:"warn",children:o(`The node's last backup failed: {why}
最近一次备份失败：{why}`,{why:n.backup_error})}),n?.findings?.errors?.map((s,a)=>t(Gc,{error:s},a))]})}function Zc({node:e}){let n=T(L("/v1/runs",{namespace:"*",node:e,per_page:50}),{on:["run"]});return t(P,{title:o(`Latest runs
最近的运行`),actions:t("a",{href:L("/ui/runs",{node:e}),children:o(`All
全部`)}),children:[t(_e,{of:n.data}),t(z,{of:n,children:({items:r,incomplete:s})=>t(W,{label:o(`Latest runs
最近的运行`),columns:Ko(),rows:r,keyOf:({id:a})=>a,empty:s?o(`None of the stored records match.
已保存的记录中没有匹配项。`):o(`None yet.
暂无。`)})})]})}function Kc({name:e}){let n=T(Bt(e,"/details"),Yn),r=eo().data,s=n.data?.node,a=n.error?.status===404?{data:{}}:n,i=s?[s]:[],l=t(b,{children:[t(F,{primary:!0,action:Gt(i)}),t(F,{action:Ut(i,to(r))})]});return t(I,{title:s?.name??e,aside:s&&t(b,{children:[t(S,{state:s.status}),t(Qr,{silence:s.silence})]}),actions:l,children:t(z,{of:a,children:()=>s?t(b,{children:[t(rr,{node:s}),t(Qc,{node:s}),t(Xc,{node:s}),t(os,{node:s.name}),t(Zc,{node:s.name})]}):t(w,{tone:"bad",children:o(`There is no node {node}.
节点 {node} 不存在。`,{node:e})})})})}var Yc=()=>[{title:o(`Pool
资源池`),cell:({name:e})=>t("strong",{title:e,children:e})},{title:o(`In use
已使用`),cell:({used:e,limit:n})=>t(Re,{used:e,limit:n})},{title:o(`Free
空闲`),width:110,show:"minor",cell:({used:e,limit:n})=>j(Math.max(n-e,0))},{title:o(`Jobs
作业`),width:110,cell:({jobs:e})=>j(e)}];function em(){let e=T("/v1/pools?per_page=1000",{on:["pool"]});return t(I,{title:o(`Pools
资源池`),fill:!0,children:[t("p",{class:"description",children:o(`A pool limits how many of the tasks that use it run at the same time, across all jobs and nodes.
资源池限制使用它的任务的并发量，不区分作业和节点。`)}),t(ye,{of:e}),t(W,{main:!0,label:o(`Pools
资源池`),columns:Yc(),rows:e.data?.items??(e.error&&[]),keyOf:({name:n})=>n,empty:!e.error&&o(`There are no pools. Define one with a pool block in a job file.
还没有资源池。可在作业文件中用 pool 块创建。`)})]})}function tm({outcome:e,signal:n,exit_code:r,error:s="",note:a,late_result:i,idle_timeout:l}){let c=l&&o(`stopped because it printed nothing for {duration} (idle_timeout)
因 {duration} 内没有任何输出而被停止（idle_timeout）`,{duration:l}),p=(e==="failed"||e==="not_yet"||e==="skipped")&&!s?n?o(`killed by {signal}
被信号 {signal} 终止`,{signal:n}):o(`exit code {code}
退出码 {code}`,{code:String(r)}):s,d=i&&!i.counted?o(`its node reported later: {outcome}
所在节点事后报告：{outcome}`,{outcome:A(i.outcome??"")}):"";return[c,p,d,a].filter(Boolean).join("; ")}var nm=e=>!!(e.node||e.started_at);function om(e,n){let r=e.shards>1||n.name?`${e.name}/${n.name??n.shard}`:e.name,s=n.wait?"waiting":n.state,i=[...n.past??[],...nm(n.attempt)?[n.attempt]:[]].map(p=>{let u=!p.node&&p.outcome==="succeeded"?n.reason:p.outcome?tm(p):n.waiting;return{key:`${e.name} ${n.shard} ${p.number}`,name:r,task:e,shard:n,attempt:p,state:p.outcome??s,why:u?.length?u:p.placed??"",cause:p.outcome?void 0:n.waiting_cause}}),l=i.at(-1)?.state===s,c=i.length===0||["pending","skipped","succeeded"].includes(n.state);if(l||!c)return i;let m=n.waiting??n.reason??"";return[...i,{key:`${e.name} ${n.shard}`,name:r,task:e,shard:n,state:s,why:m,cause:n.waiting_cause}]}function Wa({tasks:e=[]}){return e.flatMap(n=>{let r=new Set(n.items?.filter(({state:d})=>d==="skipped").map(({name:d})=>d)),a=(n.left_out??[]).filter(d=>!r.has(d)).map(d=>{let u=`${n.name}/${d}`;return{key:u,name:u,task:n,state:"skipped",why:o(`no shard: the node was unreachable, faulty or outdated when the task started
没有分片：任务启动时该节点无法访问、有故障或版本过旧`)}}),i=n.marked_done?o(`Marked as done
标记为完成`):n.reason??"",l={key:n.name,name:n.name,task:n,state:n.state,why:i};if(!n.items?.length)return[l];let c=n.state==="skipped"&&!n.skipped,m=n.state==="failed"?n.shards-n.items.length:0,p=m>0?[{...l,why:o(`Shards that were not started: {n}
未启动的分片：{n} 个`,{n:m})}]:[];return[...n.items.flatMap(d=>om(n,d)),...a,...c||n.marked_done?[l]:p]})}var Jt=({attempt:e})=>!!(e?.started_at&&e.node);function ar(e){let n=e.filter(Jt),r=n.find(({shard:s,task:a})=>s?.state==="failed"&&!a.marked_done)?.shard;return n.findLast(({shard:s})=>s===r)??n.find(({state:s})=>s==="running")??n.at(-1)}function qa(e,n,r="",s=""){let a=e.filter(i=>i.task.name===n&&(r===""||i.shard?.shard===Number(r)));return s!==""?a.find(i=>i.attempt?.number===Number(s)):(r===""?ar(a):a.findLast(Jt))??a.at(-1)}var rm=/[^\r]{1,1000}/gu;function Va(e){return e.streams.map(n=>({...n,lines:e.lines.filter(({stream:r})=>r===n.stream)}))}function sm(e){let n=[],r,s=({stream:a,offset:i,time:l,text:c})=>{let m=Math.max(Date.parse(l??"")||0,n.at(-1)?.time??0),p=c.replace(/\r?\n$/,"");(p.length<=1e3&&!p.includes("\r")?[p]:p.match(rm)??[""]).forEach((u,h)=>n.push({stream:a,offset:i,piece:h,time:m,text:u}))};for(let a of e.flatMap(i=>i.lines))r=r?{...r,text:r.text+a.text}:a,a.text.endsWith(`
`)&&(s(r),r=void 0);return r&&s(r),n}function am(e,{offset:n,first:r,next:s,size:a},i){let l=!i.at(-1)?.lines.at(-1)?.text.endsWith(`
`),c=n>r&&e[1]?.piece===0?1:0,m=s<a&&l&&e.at(-1)?.piece===0?e.length-1:e.length;return c<m?e.slice(c,m):e}var no=class{streams=new Map;sizes=new Map;rows=[];endsFirst={};reset(n){this.streams.clear(),this.sizes.clear(),this.append(n)}append(n){let r=this.streams.size===0;for(let s of Va(n)){let a=this.streams.get(s.stream)??[],i=a.at(-1)?.next===s.offset;this.sizes.set(s.stream,s.size),!(i&&s.lines.length===0)&&(this.streams.set(s.stream,Ha(i?[...a,s]:[s],"oldest")),r=!0)}r&&this.merge()}prepend(n,r){let s=this.streams.get(n)??[],a=r.flatMap(Va),[i]=s;i&&a.at(-1)?.next===i.offset?this.streams.set(n,Ha([...a,...s],"newest")):i&&(i.first=i.offset),this.merge()}merge(){let n=this.ranges.map(p=>{let d=this.streams.get(p.stream)??[];return{...p,rows:am(sm(d),p,d)}}),r=n.filter(({offset:p,first:d})=>p>d).map(({stream:p,rows:d})=>({stream:p,time:d[0]?.time??0})),s=n.filter(({next:p,size:d})=>p<d).map(({stream:p,rows:d})=>({stream:p,time:d.at(-1)?.time??1/0})),[a]=r.sort((p,d)=>d.time-p.time),[i]=s.sort((p,d)=>p.time-d.time);this.endsFirst={above:a?.stream,below:i?.stream};let[l,c]=[a?.time??0,i?.time??1/0],m=({time:p})=>l>c||p>=l&&p<=c;this.rows=n.flatMap(({rows:p})=>p.filter(m)).sort((p,d)=>p.time-d.time)}get ranges(){return[...this.streams].map(([n,r])=>({stream:n,offset:r[0]?.offset??0,next:r.at(-1)?.next??0,first:r.reduce((s,a)=>Math.max(s,a.first),0),size:this.sizes.get(n)??0}))}get extent(){let n=r=>this.ranges.reduce((s,a)=>s+Math.max(r(a),0),0);return{before:n(r=>r.offset-r.first),behind:n(r=>r.size-r.next),size:n(r=>r.size)}}};function Ha(e,n){let r=()=>(e.at(-1)?.next??0)-(e[0]?.offset??0),s=()=>e.reduce((a,i)=>a+i.lines.length,0);for(;e.length>1&&(r()>1048576||s()>2e4);)e.splice(n==="oldest"?0:-1,1);return e}var im=32768,ir=65536,lm=8192,cm=4*ir,Qt=({run:e,...n},r={})=>Te(e,"/logs",{...n,...r}),oo=class{constructor(n){this.ref=n}ref;buffer=new no;missing="";tailOnly=!1;async read(n){let r=await rn(Qt(this.ref,{format:"lines",limit:ir,...n}));return this.missing=r.headers.get("X-Rota-Log-Missing")??"",this.tailOnly=r.headers.get("X-Rota-Log-Source")==="tail",await r.json()}async toEnd(){this.buffer.reset(await this.read({tail:im}))}async toStart(){this.buffer.reset(await this.read({offset:0}))}async toLine({stream:n,offset:r,time:s}){let a=n==="both"?{offset:0}:{[`${n}_offset`]:Math.max(r-lm,0),since:s??void 0};this.buffer.reset(await this.read(a))}async newer(n){if(this.tailOnly||n&&this.buffer.extent.behind>cm)return this.toEnd();let r=Object.fromEntries(this.buffer.ranges.map(({stream:i,next:l})=>[`${i}_offset`,l])),s=this.buffer.ranges.every(({next:i,size:l})=>i<l),a=await this.read({...r,stream:s&&!n?this.buffer.endsFirst.below:void 0});if(a.streams[0]?.stream==="both")return this.toEnd();this.buffer.append(a)}async older(){let n=this.buffer.ranges.find(({stream:l})=>l===this.buffer.endsFirst.above);if(!n)return;let{stream:r,offset:s,first:a}=n,i=[];for(let l=Math.max(a,s-ir);l<s;){let c=await this.read({stream:r,offset:l,limit:s-l});if(this.tailOnly)return this.toEnd();if(i.push(c),l=Math.max(c.streams[0]?.next??s,l+1),c.lines.length===0)break}this.buffer.prepend(r,i)}};var ro=500,Ua=e=>e.replace(/[\\^$.*+?()[\]{}|]/g,"\\$&");async function Ga(e,n,r){let s=[],a={},i={};for(let l=!0;l;){let m=await(await rn(Qt(e,{grep:Ua(n),ignore_case:"true",...a}),{signal:r})).json();if(s.push(...m.lines),s.length>ro)return{lines:s.slice(0,ro),limited:!0};l=!1;for(let{stream:p,next:d,size:u}of m.streams.filter(({stream:h})=>h!=="both"))a[`${p}_offset`]=d,l||=d<Math.min(i[p]??=u,u)}return{lines:s,limited:!1}}function Qa(e,n){let r=e.replace(/\x1b\[[0-9;]*m/g,"").replace(/\r?\n$/,""),s=new RegExp(Ua(n),"iu").exec(r);if(!s)return[r.slice(0,1e3),"",""];let a=s.index+s[0].length;return[s.index>60?`…${r.slice(s.index-40,s.index)}`:r.slice(0,s.index),s[0],r.slice(a,a+1e3)]}var mm=250;function Xa({attempt:{run:e,task:n,shard:r,attempt:s},text:a,running:i,zone:l,onChoose:c}){let[m,p]=v();if(oe(()=>{let h=new AbortController,f=setTimeout(()=>{Ga({run:e,task:n,shard:r,attempt:s},a,h.signal).then(y=>h.signal.aborted||p({text:a,found:y}),y=>h.signal.aborted||p({text:a,error:U(y).message}))},mm);return()=>{clearTimeout(f),h.abort()}},[e,n,r,s,a,i]),m?.text!==a)return t(we,{});if(!m.found)return t(w,{tone:"bad",children:m.error});let{lines:d,limited:u}=m.found;return t("div",{class:"matches",children:[t("small",{role:"status",children:u?o(`The first {count} matching lines
前 {count} 个匹配的行`,{count:ro}):o(`Matching lines: {count}
匹配的行数：{count}`,{count:d.length})}),d.map(h=>{let[f,y,g]=Qa(h.text,a);return t("button",{class:h.stream,onClick:()=>c(h),children:[t("span",{class:"stamp",children:h.time&&Fe(Date.parse(h.time),l).slice(11,19)}),t("bdi",{children:[t(ct,{text:f}),t("mark",{children:t(ct,{text:y})}),t(ct,{text:g})]})]},`${h.stream} ${h.offset}`)})]})}V(["off","已关闭"]);var yt=18,lr=100,dm=400;function pm({buffer:e},{loaded:n,complete:r},s){let{behind:a}=e.extent;return s.leap??!n?s.leap??"end":s.nearTop&&e.endsFirst.above?"older":(s.following||s.nearBottom)&&(a>0||!r)?"newer":void 0}function um(e,n,r){let[s,a]=v({reads:0,loaded:!1,complete:!1}),i=te(!1),l=pm(e,s,n),{running:c,following:m}=n;return oe(()=>{if(!l||i.current)return;let p=async()=>{i.current=!0;let h={loaded:!0,error:void 0,...l!=="older"&&{complete:!c}};try{typeof l=="object"?await e.toLine(l):l==="newer"?await e.newer(m):await e[{start:"toStart",end:"toEnd",older:"older"}[l]](),l!=="older"&&l!=="newer"&&r()}catch(f){h={error:U(f).message}}i.current=!1,a(f=>({...f,...h,reads:f.reads+1}))},d=l==="newer"&&c&&(m||e.buffer.extent.behind===0),u=setTimeout(()=>{p()},s.error?Ct:d?dm:0);return()=>clearTimeout(u)},[e,l,c,m,s,r]),s}var fm=(e,n)=>e.stream===n.stream&&e.offset===n.offset&&e.piece===n.piece,Za=(e,n)=>e.stream===n?.stream&&e.offset===n.offset;function Ka({attempt:e,job:n,running:r,title:s,actions:a}){let[i]=v(()=>new oo(e)),[l,c]=v(!0),[m,p]=v(),[d,u]=v(""),[h,f]=v(),y=te(null),g=te({rows:[],scrolled:0}),[k]=v(()=>()=>{g.current.rows=[],p(void 0)}),{rows:N,extent:M}=i.buffer,{top:Z,bottom:ue,first:ie,last:$e}=kn(y,N.length,yt),Ue=l?N.length<lr:Z<lr,le=um(i,{running:r,following:l,nearTop:Ue,nearBottom:ue>N.length-lr,leap:m},k);!l&&N!==g.current.rows&&(g.current.scrolled=y.current?.scrollTop??0),be(()=>{let[R,K]=[y.current,g.current];if(!R||K.rows===N&&!l)return;let me=Math.max(Math.floor(K.scrolled/yt),Math.min(2,K.rows.length-1)),Ge=K.rows[me],Yt=Ge?N.findIndex(io=>fm(io,Ge)):-1,di=Math.max(N.findIndex(io=>Za(io,h))-3,0)*yt;R.scrollTop=l?R.scrollHeight:Yt<0?di:K.scrolled+(Yt-me)*yt,g.current={rows:N,scrolled:R.scrollTop},R.dispatchEvent(new Event("scroll"))},[N,l,h]);let wt=({currentTarget:R})=>{let K=R.scrollHeight-R.scrollTop-R.clientHeight<yt/2;!K&&R.scrollTop<g.current.scrolled&&c(!1),K&&R.scrollTop>g.current.scrolled&&M.behind===0&&c(!0),g.current.scrolled=R.scrollTop},Mt=R=>{c(R==="end"),f(typeof R=="object"?R:void 0),p(R)},Zt=Q(n),Kt=`${e.task}/${e.shard} #${e.attempt}`,ao=M.before===0&&i.buffer.ranges.some(R=>R.first>0);return t("section",{class:"card log","aria-label":o(`Log of {attempt}
{attempt} 的日志`,{attempt:Kt}),children:[t("div",{class:"card-head",children:[t("h2",{children:s}),t("div",{class:"actions",children:[t("small",{children:Wt(M.size)}),t("input",{type:"search","aria-label":o(`Search the output
搜索输出`),placeholder:o(`Search the output
搜索输出`),maxLength:200,spellcheck:!1,autocomplete:"off",value:d,onInput:R=>u(R.currentTarget.value)}),t("button",{onClick:()=>Mt("start"),children:o(`Start
开头`)}),t("button",{"aria-pressed":l,onClick:()=>Mt("end"),children:r?o(`Follow
跟随`):o(`End
末尾`)}),t("a",{class:"button icon-button",href:gr(Qt(e)),download:`${e.run}-${e.task}-${e.shard}-${e.attempt}.log`,"aria-label":o(`Download
下载`),title:o(`Download
下载`),children:t(pe,{name:"download"})}),a]})]}),le.error&&t(w,{tone:"bad",children:le.error}),i.missing&&t(w,{tone:"warn",children:o(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:i.missing})}),ao&&Z===0&&t(w,{tone:"info",children:o(`The beginning was dropped: the task printed more than its output_limit.
输出超过 output_limit，开头部分已丢弃。`)}),d&&t(Xa,{attempt:e,text:d,running:r,zone:Zt,onChoose:Mt}),t("div",{class:"lines",ref:y,tabIndex:0,role:"group","aria-label":Kt,onScroll:wt,children:[t("div",{style:{height:`${N.length*yt}px`,paddingTop:`${ie*yt}px`},children:N.slice(ie,$e).map(({stream:R,offset:K,piece:me,time:Ge,text:Yt})=>t("div",{class:R,"aria-current":Za({stream:R,offset:K},h)||void 0,children:[t("span",{class:"stamp",children:Ge>0&&me===0&&Fe(Ge,Zt).slice(11,19)}),t("bdi",{children:t(ct,{text:Yt})})]},`${R} ${K} ${me}`))}),!le.loaded&&!le.error&&t(we,{}),le.loaded&&N.length===0&&t(B,{children:r?o(`There is no output yet. The program may be buffering it.
尚无输出。程序可能会缓冲输出，直到积累更多内容或结束。`):o(`There is no output.
没有输出。`)})]})]})}var cr=4;function Ya(e){let n=on("task").slice(0,cr).flatMap((r,s)=>qa(e,r,on("shard")[s],on("attempt")[s])??[]);return n.length>0?[...new Set(n)]:[ar(e)??[]].flat()}function so(e){let n=e.length>1?e.filter(r=>r.attempt):e;return D({task:n.map(({task:r})=>r.name),shard:n.flatMap(({shard:r})=>r?String(r.shard):[]),attempt:n.flatMap(({attempt:r})=>r?String(r.number):[])})}function hm({run:e,one:n,others:r}){let{task:s,shard:a,attempt:i,name:l,state:c}=n,m=t(b,{children:[t("span",{class:"clip",children:[l," ",i&&`#${i.number}`]}),t(S,{state:c})]}),p=r.length>0&&t("a",{class:"button icon-button",href:so(r),"aria-label":o(`Close
关闭`),title:o(`Close
关闭`),children:t(pe,{name:"cross"})});if(!a||!i||!Jt(n))return t(P,{title:m,actions:p,children:t(B,{children:[t("p",{children:s.wait_driver?o(`This task starts no process, so it has no log.
此任务不启动进程，因此没有日志。`):o(`The task has not started, so there is no log.
尚未启动，因此没有日志。`)}),s.child_run_id&&t("p",{children:[o(`Called run
被调用的运行`)," ",t(Y,{id:s.child_run_id})]}),n.why&&t($,{cause:n.cause,text:n.why,job:C(e)})]})});let d={run:e.id,task:s.name,shard:a.shard,attempt:i.number};return t(Ka,{attempt:d,job:C(e),running:!i.outcome,title:m,actions:p})}function gm({one:{name:e,attempt:n}}){return n?.call?.executor?t(se,{rows:[[o(`Task
任务`),`${e} #${n.number}`],[o(`Executor
执行器`),n.call.executor],[o(`Log ID
日志 ID`),t("code",{children:n.call.log_id})]]}):null}function ei({run:e,shown:n}){return t(b,{children:[n.map(r=>t(gm,{one:r},r.key)),t("div",{class:"logs",children:n.map(r=>t(hm,{run:e,one:r,others:n.filter(s=>s!==r)},r.key))})]})}function ti({progress:{percent:e,message:n}}){let r=Math.floor(e);return t("span",{title:n,children:[t("span",{class:"meter",role:"progressbar","aria-label":o(`Reported progress
任务报告的进度`),"aria-valuenow":r,children:t("span",{class:"track",style:{width:"40px",marginBottom:"1px"},children:t("span",{class:"busy",style:{width:`${e}%`}})})})," ",r,"% ",n]})}function bm({one:{attempt:e,state:n},span:r}){if(!e?.started_at)return null;let s=l=>Math.min(Math.max(Kr(l,r),0),1)*100,[a,i]=[s(E(e.started_at)),s(E(e.ended_at)||r.to)];return t("div",{class:"gantt",children:t("span",{class:Ze(n).tone,style:{left:`${a}%`,width:`${i-a}%`}})})}function ym({task:e,why:n}){let r=e.state==="waiting"?e.depends_on:void 0;return n||(r?.length?o(`after {job}
在 {job} 之后`,{job:r.slice(0,5).join(", ")+(r.length>5?", …":"")}):"")}var ni=()=>document.querySelector(".logs")?.scrollIntoView({block:"nearest"}),mr=100;function wm(e,n,r){let s=c=>[...new Set(c.flatMap(({attempt:m})=>m?.node||[]))],a=tt(()=>s(e),[e]),i=a.length>mr?s(e.slice(n,r+1)).slice(0,mr):a,l=T(i.length>0?L("/v1/nodes",{id:[...i].sort().join()}):null,{on:["node"]});return new Map(l.data?.items.map(({id:c,name:m})=>[c,m]))}function oi({run:e,tries:n,shown:r}){let[[s,a],i]=v([0,mr]),l=en((f,y)=>i([f,y]),[]),c=wm(n,s,a),m=tt(()=>n.reduce((f,y)=>Math.min(f,E(y.attempt?.started_at)||1/0),1/0),[n]),p={from:m,to:Math.max(E(e.ended_at)||sn.value,m+1)},d=m<1/0&&t("span",{class:"gantt-axis",children:[t("span",{children:"0"}),t("span",{children:he(p.to-m)})]}),u=tt(()=>n.some(({attempt:f})=>f?.call),[n]),h=[{title:o(`Task
任务`),share:22,cell:f=>t("a",{href:so([f]),onClick:ni,title:f.name,"aria-current":r.includes(f)||void 0,children:[f.name," ",f.attempt&&t("span",{class:"muted",children:["#",f.attempt.number]})]})},{title:o(`State
状态`),width:164,cell:({state:f})=>t(S,{state:f})},{title:u?o(`Executor or node
执行器或节点`):o(`Node
节点`),width:u?190:100,show:"minor",cell:({attempt:f})=>f?.call?.executor?t("a",{href:L("/ui/executors",{ns:e.namespace,app:f.call.app}),title:f.call.executor,children:f.call.executor.replace(/^http:\/\/|\/$/g,"")}):t(at,{names:[c.get(f?.node??"")]})},{title:o(`Timeline
时间线`),show:"minor",head:d||void 0,cell:f=>t(bm,{one:f,span:p})},{title:o(`Duration
耗时`),width:84,show:"minor",cell:({attempt:f})=>f?.outcome&&!f.ended_at?t(ge,{}):t(ze,{from:f?.started_at,to:f?.ended_at})},{title:o(`Details
详情`),cell:f=>{let y=f.attempt===f.shard?.attempt&&!f.shard?.waiting&&f.shard?.progress;if(y)return t(ti,{progress:y});let g=f.attempt===f.shard?.attempt&&(f.shard?.child_run_id??f.task.child_run_id),k=ym(f);return t(b,{children:[g&&t(Y,{id:g})," ",(k||!g)&&t($,{cause:f.cause,text:k,job:C(e)})]})}},{title:o(`Show this log beside the others
并排显示此日志`),head:t(xn,{children:o(`Show this log beside the others
并排显示此日志`)}),width:48,cell:f=>Jt(f)&&!r.includes(f)&&t("a",{class:"button icon-button plain pin",onClick:ni,href:so([...r.slice(0,cr-1),f]),"aria-label":o(`Show this log beside the others
并排显示此日志`),title:o(`Show this log beside the others
并排显示此日志`),children:t(pe,{name:"split"})})}];return t(W,{label:o(`Attempts
尝试`),tall:!0,columns:h,rows:n,onRange:l,keyOf:({key:f})=>f,isCurrent:f=>r.includes(f),empty:""})}var Xt=20,ri=e=>e.slice(0,Xt).join(", ")+(e.length>Xt?", …":"");function vm({task:e,shards:n,run_id:r,for:s}){return`${(e&&n?o(`{n} shard of {task}|{n} shards of {task}
{task} 的 {n} 个分片`,{n,task:e}):e)??o(`steps that could not be checked
无法检查的步骤`)} (${s??r})`}var si=e=>ri(Object.values(e.unstarted??{}).flat().map(vm));function km({plan:e}){let n=(...r)=>ri(e.tasks.filter(({action:s})=>r.includes(s)).map(({name:s})=>s));return t(se,{rows:[[o(`Kept
保留`),n("keep")],[o(`Marked as done
标记为完成`),n("mark_done")],[o(`Passed without running
未运行即跳过`),si(e)],[o(`Will run
将运行`),n("continue","repeat","add")],[o(`Skipped or removed
跳过或移除`),n("skip","remove")],[o(`New workspace
新工作区`),e.new_workspace]]})}async function xm(e,n){let r=s=>O("POST",Te(e.id,"/retry/plan"),s);try{return t(km,{plan:await r(n)})}catch(s){if(U(s).status!==409||!n.mark_done||n.mark_unstarted)throw s;let a=await r({...n,mark_unstarted:!0}).then(si,()=>"");if(!a)throw s;return t(w,{tone:"warn",children:o(`These steps never ran: {steps}. To run them, retry each called run, where you can mark the failed step as done, and then retry this run. To pass them without running, select the option above.
以下步骤从未运行：{steps}。若要运行它们，请先重试各个被调用的运行（可在其中将失败的步骤标记为完成），再重试本次运行。若要直接跳过，请勾选上方的选项。`,{steps:a})})}}function Tm({run:{tasks:e=[],cancelling:n}}){let r=["failed","cancelled","upstream_failed"].flatMap(a=>e.filter(i=>i.state===a&&i.wait_driver!=="approval"));if(r.length===0)return null;let s=o(`Mark as done, if you have done the work by hand
将已手动处理的任务标记为完成`);return t("div",{class:"field",role:"group","aria-label":s,children:[s,t("div",{class:"spaced",children:[r.slice(0,Xt).map(({name:a,shards:i,state:l})=>t(Ce,{name:"done",value:a,label:i<=1?a:l==="failed"&&!n?o(`{task} (its failed shards)
{task}（失败的分片）`,{task:a}):o(`{task} (all {n} shards; with max_failures, only those that started)
{task}（全部 {n} 个分片；设置了 max_failures 时仅限已启动的分片）`,{task:a,n:i})},a)),r.length>Xt&&o(`and {n} more
另有 {n} 项`,{n:r.length-Xt})]}),r.some(a=>a.wait_driver==="job")&&t(Ce,{name:"unstarted",label:o(`In the called runs, also pass the steps that never ran
同时跳过被调用运行中从未运行的步骤`)})]})}var ai=e=>t("p",{children:o(`The run continues with version {to} instead of {from}.
此运行将使用版本 {to} 继续，而不是版本 {from}。`,{to:e.current_version??0,from:e.version})});function dr(e,n){let r=Tn(n&&!e.current_version?[]:[e]),s=e.tasks?.filter(({state:c})=>c==="succeeded")??[],a=c=>({update:n,from_tasks:[G(c,"from")].filter(Boolean),mark_done:c.has("done")?c.getAll("done"):void 0,mark_unstarted:c.has("done")&&c.has("unstarted")||void 0}),i=c=>xm(e,a(c)),l=c=>O("POST",Te(e.id,"/retry"),a(c));return{...r,verb:n?o(`Retry with the current version
用当前版本重试`):r.verb,body:t(b,{children:[n?ai(e):r.body,s.length>0&&t(ne,{name:"from",label:o(`Also repeat a successful task and all tasks after it
同时重新运行一个已成功的任务及其下游任务`),options:[["",o(`(none)
（无）`)],...s.map(({name:c})=>[c,c])]}),t(Tm,{run:e}),t(Ft,{dryRun:i})]}),targets:r.targets.map(c=>({...c,perform:l}))}}var ii=e=>({verb:o(`Continue with the current version
用当前版本继续`),icon:"retry",body:ai(e),targets:Lt(e)&&e.current_version?[ho(e,"/update")]:[]});function li(e){let n=e.tasks?.filter(a=>a.failed>0&&!a.marked_done)??[],r=async a=>{let i=G(a,"task"),l=n.find(({name:m})=>m===i)?.items,c=Xe(a,"shards").map(m=>{let p=/^\d+$/.test(m)?Number(m):l?.find(({name:d})=>d===m)?.shard;if(p===void 0)throw new ce(o(`Task {task} has no shard named {shard}.
任务 {task} 没有名为 {shard} 的分片。`,{task:i,shard:m}));return p});await O("POST",Te(e.id,`/tasks/${encodeURIComponent(i)}/retry`),{shards:c})},s=n.some(a=>a.shards>1);return{verb:o(`Retry one task
重试单个任务`),icon:"retry",body:t(b,{children:[t("p",{children:o(`The failed shards of the task run again, followed by the tasks that depend on it.
该任务失败的分片将重新运行，随后运行其下游任务。`)}),t(ne,{name:"task",label:o(`Task
任务`),options:n.map(({name:a})=>[a,a])}),s&&t(J,{name:"shards",label:o(`Shards
分片`),hint:o(`Numbers or names, separated by commas. Leave empty for all failed shards.
编号或名称，用逗号分隔。留空表示所有失败的分片。`)})]}),targets:n.length>0&&(e.tasks_total>1||s)?[{...ho(e,""),perform:r}]:[]}}var pr=5;function ci(e,n,r){let s=Te(e.id,`/tasks/${encodeURIComponent(n.task)}/${r?"approve":"reject"}`);return{verb:r?o(`Approve
批准`):o(`Reject
拒绝`),icon:r?"check":"cross",dangerous:!r,body:t(b,{children:[n.wait?.message&&t("p",{children:n.wait.message}),t(J,{label:o(`Comment
备注`),name:"comment",maxLength:300})]}),targets:[{name:n.task,requires:{to:"operate",namespace:e.namespace},perform:a=>O("POST",s,{comment:G(a,"comment"),attempt:n.attempt.number})}]}}var ur=e=>e.items?.find(n=>n.wait);function mi({run:e}){let n=s=>s.wait?.kind==="approval",r=(e.tasks??[]).flatMap(s=>ur(s)??[]).sort((s,a)=>Number(n(a))-Number(n(s)));return r.length===0?null:t(w,{tone:"info",children:[r.slice(0,pr).map(s=>t("p",{class:"spaced wait",children:[t("strong",{children:s.task}),t($,{cause:s.waiting_cause&&{...s.waiting_cause,task:void 0},text:s.waiting,job:C(e)}),de.value==="zh"&&s.wait?.message&&t("q",{children:s.wait.message}),s.wait?.run_id&&t(Y,{id:s.wait.run_id}),n(s)&&t(b,{children:[t(F,{primary:!0,action:ci(e,s,!0)}),t(F,{action:ci(e,s,!1)})]})]},s.task)),r.length>pr&&o(`and {n} more
另有 {n} 项`,{n:r.length-pr})]})}var fr=20;function Cm({run:e}){let n=Object.entries(e.task_last_success??{});return t("span",{class:"spaced",children:[n.slice(0,fr).map(([r,s])=>t("span",{class:"tag",children:[r,": ",s?t(_,{at:s,job:C(e)}):o(`none yet
暂无`)]},r)),n.length>fr&&o(`and {n} more
另有 {n} 项`,{n:n.length-fr})]})}function _m({run:e}){let n=C(e),r=e.for??e.scheduled_at??(Yo(e)&&e.not_before);return t(se,{rows:[[o(`Run
运行`),t("span",{class:"mono",children:e.id})],[o(`Version
版本`),t("a",{href:Ee(n,"source",{version:e.version}),children:e.version})],[o(`Trigger
触发方式`),A(e.trigger)],[o(`Started by
发起者`),e.started_by],[o(`Approved by
批准者`),e.approved_by?.join(", ")],[e.caller?o(`Called by
调用方`):o(`Upstream run
上游运行`),e.upstream_run_id&&t(Y,{id:e.upstream_run_id})],[o(`Due
计划时间`),r&&t(_,{at:r,job:n})],[o(`Time (run.time)
时间（run.time）`),e.run_time&&t(_,{at:e.run_time,job:n})],[o(`Previous success (run.last_success)
上次成功（run.last_success）`),e.last_success&&t(_,{at:e.last_success,job:n})],[o(`Previous success of each task (run.task_last_success)
各任务的上次成功（run.task_last_success）`),e.task_last_success&&t(Cm,{run:e})],[o(`Started
开始时间`),t(_,{at:e.started_at,job:n})],[o(`Duration
耗时`),t(ze,{from:e.started_at,to:e.ended_at})],[o(`Tasks finished
已结束任务`),e.tasks_total>1&&`${j(e.tasks_done)} / ${j(e.tasks_total)}`],[o(`Workspace
工作区`),e.workspace_node&&t(at,{names:[e.workspace_node]})],[o(`Parameters
参数`),e.params&&t(Je,{of:e.params})],[o(`Archived
已归档`),e.archived&&o(`The run can be read, but not retried.
此运行可以查看，但无法重试。`)]]})}function Sm({run:e}){let n=Te(e.id,"/why",{lang:de.value}),r=T(n,{on:["run"],run:e.id,every:Lt(e)?2e3:void 0}).data;if(!r?.cause||Lt(e)&&e.tasks?.some(i=>i.name===r.cause?.task&&ur(i)))return null;let s=e.state==="succeeded"&&r.cause.kind!=="slow",a=de.value==="zh"&&!r.untranslated?.some(({cause:i})=>i.text===r.cause?.text);return t(w,{tone:Ze(e.state).tone==="good"||e.delayed_until?"info":"warn",children:t("details",{children:[t("summary",{children:t($,{cause:a?void 0:r.cause,text:r.cause.text,job:C(e),frame:s?Vr:void 0})}),t(jt,{why:r,job:C(e)})]})})}function Pm({run:e}){let n=e.tasks?.filter(r=>r.marked_done)??[];return n.length===0?null:t(w,{tone:"info",children:n.map(({name:r,marked_done:s})=>t("p",{class:"spaced",children:[t("strong",{children:r}),t("span",{children:s?.by?o(`Marked as done by {name}
由 {name} 标记为完成`,{name:ke(s.by)}):o(`Marked as done
标记为完成`)}),t(_,{at:s?.at,job:C(e)})]},r))})}function Lm({run:e}){let n=tt(()=>Wa(e),[e]),r=Ya(n),s=x("view")==="graph"?"graph":"attempts",a=[["attempts",o(`Attempts
尝试`)],["graph",o(`Graph
依赖图`)]],i=e.tasks_total>1&&t(We,{label:o(`Tasks
任务`),value:s,options:a,onChange:l=>re(D({view:l}))});return t(b,{children:[t(_m,{run:e}),e.late_result&&t(w,{tone:e.late_result.counted?"info":"warn",children:o(`Late result: {text}
迟到的结果：{text}`,{text:e.late_result.text})}),t(Pm,{run:e}),t(Sm,{run:e}),t(mi,{run:e}),t(P,{title:o(`Tasks
任务`),actions:i,class:"attempts",children:s==="graph"?t(Qn,{tasks:e.tasks?.map(Go)??[],shape:`${e.id} ${e.version}`,linkOf:({name:l})=>D({task:l,shard:null,attempt:null})}):t(oi,{run:e,tries:n,shown:r})}),t(ei,{run:e,shown:r})]})}function Rm({id:e}){let n=T(Te(e,"",{no_output:!0}),s=>({on:["run"],run:s?.id,every:s&&Lt(s)&&!s.delayed_until?700:void 0})),r=n.data;return t(I,{title:r?o(`Run of {job}
{job} 的运行`,{job:X(C(r))}):o(`Run {id}
运行 {id}`,{id:e}),heading:r&&t(b,{children:[t(ve,{id:C(r)})," ",t("span",{class:"muted",children:"/"})," ",o(`Run
运行`)]}),fill:!0,zone:Q(r&&C(r)),aside:r&&t(Zo,{run:r}),actions:r&&!r.archived&&t(b,{children:[t(F,{primary:!0,action:dr(r,!1),shortcut:"r"}),t(F,{action:dr(r,!0)}),t(F,{action:li(r)}),t(F,{action:ii(r)}),t(F,{action:Cn([r])})]}),children:[t(z,{of:n,children:s=>t(Lm,{run:s},de.value)}),n.error?.status===404&&t("p",{children:[o(`A skipped time has no run, and an old run may no longer be kept. The ledger may still show the outcome.
跳过的时间没有运行，较早的运行也可能已不再保留。台账中可能仍有其结果。`)," ",t("a",{href:"/ui/ledger",children:o(`Ledger
台账`)})]})]})}export{tl as Apply,ol as Audit,ml as Autoscale,fl as Cron,vl as Events,Sl as Executors,Hl as Form,Sc as Job,Jc as Ledger,Kc as Node,Uc as Nodes,em as Pools,Fi as Receivers,Rm as Run,Mc as Runs,bi as Secrets,Mi as Silences,Li as Tokens};
